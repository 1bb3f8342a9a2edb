// Opens custom exercises. The user picks a folder or a ZIP file, or reopens a previously imported one.

import './open-exercises.css'
import { useEffect, useRef, useState } from 'react'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { listPickedFiles } from '../../../../ui/page/frame/input-files.ts'
import { getErrorMessage } from '../../../../ui/store/error-message.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { importExercises } from './folders/import-exercises.ts'
import type { ImportedFolder } from './folders/imported.ts'
import { deleteImportedFolder, importFolder, importZip, listImportedFolders } from './folders/imported.ts'
import { buildExerciseUrl, toImportedLocation } from './folders/index.ts'

export function OpenExercises() {
  const texts = useTexts(practiceTexts).exercise
  const { app } = useTexts()
  const [names, setNames] = useState<readonly string[]>([])
  const [isReading, setReading] = useState(false)
  const folderInput = useRef<HTMLInputElement>(null)
  const zipInput = useRef<HTMLInputElement>(null)
  useEffect(() => {
    listImportedFolders().then(setNames, (error: unknown) => notify(getErrorMessage(error)))
  }, [])
  const remove = async (name: string): Promise<void> => {
    if (await deleteImportedFolder(name)) setNames((previous) => previous.filter((other) => other !== name))
    else notify(app.deletionFailed)
  }
  const open = async (pendingFolder: Promise<ImportedFolder>): Promise<void> => {
    setReading(true)
    await importExercises(pendingFolder)
    setReading(false)
  }
  return (
    <section className="open-exercises" aria-label={texts.exercises}>
      <p>{isReading ? texts.reading : texts.openAbout}</p>
      <div>
        <Button onClick={() => folderInput.current?.click()}>{texts.open}</Button>
        <Button variant="quiet" onClick={() => zipInput.current?.click()}>
          {texts.openZip}
        </Button>
      </div>
      <input
        ref={folderInput}
        type="file"
        hidden
        webkitdirectory=""
        onChange={({ target: { files } }) => {
          if (files !== null && files.length > 0) void open(importFolder(listPickedFiles(files)))
        }}
      />
      <input
        ref={zipInput}
        type="file"
        hidden
        accept=".zip"
        onChange={({ target: { files } }) => {
          const [file] = files ?? []
          if (file !== undefined) void open(importZip(file))
        }}
      />
      {names.length === 0 ? null : (
        <ul>
          {names.map((name) => (
            <li key={name}>
              <a href={buildExerciseUrl(toImportedLocation(name), null)}>{name}</a>
              <Button
                variant="quiet"
                aria-label={texts.remove(name)}
                title={texts.remove(name)}
                onClick={() => void remove(name)}
              >
                ×
              </Button>
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}
