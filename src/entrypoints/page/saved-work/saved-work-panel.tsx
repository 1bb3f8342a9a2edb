// The "Saved work" dialog, which lists recent work, backs it up and deletes it.

import { readText } from '../../../session/shared/decode-file.ts'
import './saved-work.css'
import type { ChangeEvent } from 'react'
import { useCallback, useEffect, useRef, useState } from 'react'
import { Button } from '../../../ui/design/controls/button.tsx'
import { ConfirmButton } from '../../../ui/design/controls/confirm-button.tsx'
import { useLanguage, useTexts } from '../../../ui/i18n/use-texts.ts'
import { saveFile } from '../../../ui/page/exports/export-files.ts'
import { requestPersistence } from '../../../ui/page/frame/persistence.ts'
import { useSessionKey } from '../../../ui/store/page-load.ts'
import { deleteEverything } from '../autosave/delete-everything.ts'
import type { BackupOutcome } from './backup.ts'
import { createBackup, restoreBackup } from './backup.ts'
import { useDroppedBackup } from './dropped-backup.ts'
import type { WorkList, WorkRow } from './list-work.ts'
import { listWorkRows } from './list-work.ts'
import { savedWorkTexts } from './texts.ts'

const RECENT_COUNT = 4

export function SavedWorkPanel() {
  const texts = useTexts(savedWorkTexts)
  const language = useLanguage()
  const [list, setList] = useState<WorkList | null>(null)
  const refresh = useCallback(async () => setList(await listWorkRows(language)), [language])
  useEffect(() => void refresh(), [refresh])
  if (list === null) return null
  return (
    <div className="saved-work">
      <WorkSection list={list} onDeleted={refresh} />
      <BackupSection onRestored={refresh} />
      <section>
        <h3>{texts.sharedTitle}</h3>
        <p>{texts.sharedAbout}</p>
        <div className="saved-work-buttons">
          <ConfirmButton confirmLabel={texts.confirmEverything} onConfirm={() => void deleteEverything()}>
            {texts.deleteEverything}
          </ConfirmButton>
        </div>
      </section>
    </div>
  )
}

function WorkSection({ list, onDeleted }: { readonly list: WorkList; onDeleted(): Promise<void> }) {
  const texts = useTexts(savedWorkTexts)
  const { app } = useTexts()
  const [showsAll, setShowsAll] = useState(false)
  const [hasDeletionFailed, setDeletionFailed] = useState(false)
  const { rows, isComplete } = list
  const deleteRow = async (row: WorkRow): Promise<void> => {
    setDeletionFailed(!(await row.delete()))
    await onDeleted()
  }
  return (
    <section>
      {rows.length > 0 || isComplete ? <p>{rows.length === 0 ? texts.empty : texts.about}</p> : null}
      {isComplete ? null : <p role="alert">{texts.incomplete}</p>}
      <ul>
        {(showsAll ? rows : rows.slice(0, RECENT_COUNT)).map((row) => (
          <Row key={row.key} row={row} onDelete={() => deleteRow(row)} />
        ))}
      </ul>
      {hasDeletionFailed ? <p role="alert">{app.deletionFailed}</p> : null}
      {showsAll || rows.length <= RECENT_COUNT ? null : (
        <Button variant="link" onClick={() => setShowsAll(true)}>
          {texts.showAll(rows.length)}
        </Button>
      )}
    </section>
  )
}

function BackupSection({ onRestored }: { onRestored(): Promise<void> }) {
  const texts = useTexts(savedWorkTexts)
  const picker = useRef<HTMLInputElement>(null)
  const droppedFile = useDroppedBackup(({ file }) => file)
  const [outcome, setOutcome] = useState<BackupOutcome | 'incomplete' | null>(null)
  const download = async (): Promise<void> => {
    const { text, isComplete } = await createBackup()
    const day = new Date().toLocaleDateString('en-CA')
    saveFile(`vitrine-backup-${day}${isComplete ? '' : '-incomplete'}.json`, text)
    setOutcome(isComplete ? null : 'incomplete')
    void requestPersistence()
  }
  const restore = async (file: File): Promise<void> => {
    useDroppedBackup.setState({ file: null })
    setOutcome(await readText(file.name, file).then(restoreBackup, () => 'invalid' as const))
    await onRestored()
  }
  const restorePicked = async ({ target }: ChangeEvent<HTMLInputElement>): Promise<void> => {
    const file = target.files?.[0]
    if (file !== undefined) await restore(file)
    target.value = ''
  }
  return (
    <section>
      <h3>{texts.backupTitle}</h3>
      <p>{texts.backupAbout}</p>
      <div className="saved-work-buttons">
        {droppedFile === null ? null : (
          <Button variant="primary" shape="lines" onClick={() => void restore(droppedFile)}>
            {texts.restoreDropped(droppedFile.name)}
          </Button>
        )}
        <Button onClick={() => void download()}>{texts.download}</Button>
        <Button onClick={() => picker.current?.click()}>{texts.restore}</Button>
      </div>
      <input ref={picker} type="file" accept=".json" hidden onChange={(event) => void restorePicked(event)} />
      <p role="status">{outcome === null ? null : texts.outcomes[outcome]}</p>
    </section>
  )
}

/** The open session has no buttons, because the page would save it again. */
function Row({ row, onDelete }: { readonly row: WorkRow; onDelete(): Promise<void> }) {
  const texts = useTexts(savedWorkTexts)
  const language = useLanguage()
  const isOpen = useSessionKey() === row.key
  const { item } = row
  const title = typeof item === 'string' ? texts.unreadable[item] : item.title
  const formatTime = (millis: number): string =>
    new Date(millis).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })
  return (
    <li>
      {typeof item === 'string' ? (
        <span className="saved-work-item">{title}</span>
      ) : (
        <Button variant="plain" className="saved-work-item" disabled={isOpen} onClick={item.open}>
          <strong>{title}</strong>
          <small>
            {[isOpen ? texts.isOpen : formatTime(item.changedAt), item.detail].filter(Boolean).join(' · ')}
          </small>
        </Button>
      )}
      {isOpen ? null : (
        <ConfirmButton
          variant="quiet"
          size="small"
          title={texts.deleteItem(title)}
          confirmLabel={texts.confirmDelete}
          onConfirm={() => void onDelete()}
        >
          {texts.delete}
        </ConfirmButton>
      )}
    </li>
  )
}
