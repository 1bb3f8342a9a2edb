// Shares and exports: a link that replays the session, files of the trace, and scenarios from disk.

import type { ChangeEvent } from 'react'
import { useContext, useEffect, useRef, useState } from 'react'
import { MAX_FILE_BYTES, MAX_FILE_MIB } from '../../../session/protocol/calls.ts'
import { Button } from '../../design/controls/button.tsx'
import { Checkbox, Field, Input } from '../../design/controls/field.tsx'
import { FrameLine } from '../../design/frame-line.tsx'
import type { ExportFormat } from '../../exports/export-files.ts'
import { contentOf, exportFormats, fileNameFor, saveFile } from '../../exports/export-files.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { call } from '../../store/host.ts'
import { useMode } from '../../store/mode.ts'
import { reasonOf } from '../../store/reason-of.ts'
import { useSettings } from '../../store/settings.ts'
import { waitBehind } from '../../store/steady-presses.ts'
import { useView } from '../../store/view.ts'
import { PanelSlotsContext } from '../shared/panel-slots.ts'
import type { LinkParts } from './link.ts'
import { linkTo } from './link.ts'
import './share.css'

export function SharePanel() {
  // The link leads to the moment at which it was made, so that moment stays on the screen.
  useEffect(() => {
    waitBehind(true)
    return () => waitBehind(false)
  }, [])
  return (
    <div className="share">
      <ShareLink />
      <Exports />
      <ScenarioFile />
    </div>
  )
}

function Failed({ error }: { readonly error: string | null }) {
  const texts = useTexts().share
  return error === null ? null : (
    <p className="share-error" role="alert">
      {texts.failed(error)}
    </p>
  )
}

/** True if the reader is at a step of one of Vitrine's lessons. The link then stays short and works in every version. */
function isAtStep(isBuiltInLesson: (scenario: string) => boolean): boolean {
  const { lesson, scenario } = useView.getState()
  return lesson !== null && !lesson.away && scenario !== null && isBuiltInLesson(scenario.name)
}

/** Shows the link and also puts it into the address bar, for bookmarks and the browser's own sharing. */
function ShareLink() {
  const texts = useTexts().share
  const { isBuiltInLesson } = useContext(PanelSlotsContext)
  const [parts, setParts] = useState<LinkParts | null>(null)
  const [presents, setPresents] = useState(false)
  const [error, setError] = useState<string | null>(null)
  const [state, setState] = useState<'idle' | 'copied' | 'refused'>('idle')
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    let isOver = false
    call('share').then(
      (session) => {
        if (isOver) return
        const { scenario, lesson } = useView.getState()
        if (scenario === null) return
        const { name, seed, steps } = scenario
        const lessonStep = lesson === null ? undefined : steps[lesson.step - 1]
        // The last milestone of a step is the moment at which the step has shown everything.
        const step = lessonStep?.milestones.at(-1) ?? lessonStep?.id
        const { language } = useSettings.getState()
        const made = {
          session: isAtStep(isBuiltInLesson) ? null : session,
          scenario: name,
          seed,
          language,
          step: step ?? null,
        }
        setParts(made)
        // Keeps the presentation mode if the user reloads the page. An attached page stays with its cluster.
        const { present, attached } = useMode.getState()
        if (attached) return
        window.history.replaceState(null, '', linkTo(window.location.href, made, present ? 'present' : null))
      },
      (reason: unknown) => {
        if (!isOver) setError(reasonOf(reason))
      },
    )
    return () => {
      isOver = true
    }
  }, [isBuiltInLesson])
  const link = parts === null ? null : linkTo(window.location.href, parts, presents ? 'present' : null)
  const copy = (): void => {
    field.current?.select()
    if (link === null) return
    const clipboard = navigator.clipboard as Clipboard | undefined
    const copying = clipboard === undefined ? Promise.reject(new Error()) : clipboard.writeText(link)
    copying.then(
      () => setState('copied'),
      () => setState('refused'),
    )
  }
  return (
    <section aria-labelledby="share-link">
      <h3 id="share-link">{texts.link}</h3>
      <p className="share-hint">{isAtStep(isBuiltInLesson) ? texts.stepHint : texts.linkHint}</p>
      <div className="share-line">
        <Input
          ref={field}
          readOnly
          className="mono"
          aria-label={texts.link}
          value={link ?? texts.making}
          onFocus={({ target }) => target.select()}
        />
        <Button variant="primary" disabled={link === null} onClick={copy}>
          {state === 'copied' ? texts.copied : texts.copy}
        </Button>
      </div>
      <Field className="share-hint">
        <Checkbox
          checked={presents}
          onChange={({ target }) => {
            setPresents(target.checked)
            setState('idle')
          }}
        />{' '}
        {texts.presents}
      </Field>
      {parts === null ? null : <FrameLine address={linkTo(window.location.href, parts, 'embed')} />}
      <p role="status" className="share-hint">
        {state === 'refused' && texts.copyFailed}
        {state === 'copied' && <span className="visually-hidden">{texts.copied}</span>}
      </p>
      <Failed error={error} />
    </section>
  )
}

function Exports() {
  const texts = useTexts().share
  const [busy, setBusy] = useState<ExportFormat | null>(null)
  const [error, setError] = useState<string | null>(null)
  const save = async (format: ExportFormat): Promise<void> => {
    setBusy(format)
    setError(null)
    try {
      saveFile(fileNameFor(format, useView.getState().scenario), await contentOf(format))
    } catch (reason) {
      setError(reasonOf(reason))
    }
    setBusy(null)
  }
  return (
    <section aria-labelledby="share-exports">
      <h3 id="share-exports">{texts.exports}</h3>
      <ul className="share-formats">
        {exportFormats.map((format) => (
          <li key={format}>
            <span id={`export-${format}`}>{texts.formats[format]}</span>
            <Button
              aria-describedby={`export-${format}`}
              disabled={busy !== null}
              onClick={() => void save(format)}
            >
              {busy === format ? texts.preparing : texts.download}
            </Button>
          </li>
        ))}
      </ul>
      <Failed error={error} />
    </section>
  )
}

function ScenarioFile() {
  const texts = useTexts().share
  const picker = useRef<HTMLInputElement>(null)
  const [error, setError] = useState<string | null>(null)
  const [opened, setOpened] = useState<string | null>(null)
  const open = async ({ target }: ChangeEvent<HTMLInputElement>): Promise<void> => {
    const file = target.files?.[0]
    if (file === undefined) return
    setError(null)
    setOpened(null)
    try {
      if (file.size > MAX_FILE_BYTES) throw new Error(texts.tooLarge(file.name, MAX_FILE_MIB))
      await call('open', { scenario: 'file', file: await file.text() })
      setOpened(file.name)
    } catch (reason) {
      setError(reasonOf(reason))
    }
    target.value = ''
  }
  return (
    <section aria-labelledby="share-scenario">
      <h3 id="share-scenario">{texts.scenarioFile}</h3>
      <p className="share-hint">{texts.scenarioHint}</p>
      <Button onClick={() => picker.current?.click()}>{texts.open}</Button>
      <input ref={picker} type="file" accept=".yaml,.yml" hidden onChange={(event) => void open(event)} />
      <p role="status" className="share-hint">
        {opened !== null && texts.opened(opened)}
      </p>
      <Failed error={error} />
    </section>
  )
}
