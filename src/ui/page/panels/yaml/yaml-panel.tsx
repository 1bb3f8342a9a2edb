// The YAML editor. It lists chapter manifests, the terminal's files and examples, applies them, and highlights errors.

import { useMemo, useRef, useState } from 'react'
import type { HomeFiles } from '../../../../session/protocol/calls.ts'
import type { OutputView } from '../../../../session/protocol/page-api.ts'
import { locateErrors } from '../../../../session/shared/error-locations.ts'
import { CodeEditor, revealLine } from '../../../design/code-editor.tsx'
import { useLazyTexts } from '../../../i18n/use-texts.ts'
import { call } from '../../../store/backend.ts'
import { getErrorMessage } from '../../../store/error-message.ts'
import { listSharedFiles, putFile, useFiles } from '../../../store/files.ts'
import { useBackendQuery } from '../../../store/use-backend-query.ts'
import { useUserApplication } from '../../../store/user-files.ts'
import { useView } from '../../../store/view.ts'
import { explainManifestError } from '../shared/manifest-error.tsx'
import { FileBar } from './file-bar.tsx'
import { applyFile, collectChapterFiles, getManifestText } from './manifests.ts'
import type { Outcome } from './outcome.tsx'
import { OutcomeView } from './outcome.tsx'
import { UserFilesEditor } from './user-files-editor.tsx'
import './yaml.css'

const NO_LINES: ReadonlySet<number> = new Set()
const EMPTY_HOME: HomeFiles = { files: {}, attached: {}, isInHome: true }

const isManifestName = (name: string): boolean => /\.(ya?ml|json)$/.test(name)

const fetchHomeFiles = (): Promise<HomeFiles | null> => call('homeFiles').catch(() => null)

export function YamlPanel() {
  const application = useUserApplication()
  // `listSharedFiles` reads this store.
  useFiles()
  const home = useBackendQuery({ query: fetchHomeFiles, pauseMillis: 200 }) ?? EMPTY_HOME
  return application === null ? (
    <ManifestEditor home={home} />
  ) : (
    <UserFilesEditor application={application} home={home} />
  )
}

function ManifestEditor({ home }: { readonly home: HomeFiles }) {
  const texts = useLazyTexts().yaml
  const files = listSharedFiles(home)
  const scenario = useView((view) => view.scenario)
  const chapterFiles = collectChapterFiles(scenario)
  const [selectedName, setSelectedName] = useState<string | null>(null)
  const name = selectedName ?? Object.keys({ ...chapterFiles, ...files }).find(isManifestName) ?? 'my.yaml'
  const text = getManifestText(name, files, chapterFiles)
  const [outcome, setOutcome] = useState<Outcome | null>(null)
  const editor = useRef<HTMLTextAreaElement>(null)
  const isRelevant = outcome?.name === name && (outcome.text === text || Boolean(outcome.output?.exitCode))
  const visibleOutcome = isRelevant ? outcome : null
  const errors =
    visibleOutcome?.output === undefined
      ? []
      : locateErrors(visibleOutcome.output.stderr, visibleOutcome.text)
  const errorLines =
    visibleOutcome?.text === text ? new Set(errors.flatMap(({ position }) => position?.line ?? [])) : NO_LINES
  const error = useMemo(
    () =>
      visibleOutcome?.output?.exitCode
        ? explainManifestError(visibleOutcome.output.stderr, visibleOutcome.text)
        : null,
    [visibleOutcome],
  )

  const isBusy = outcome !== null && outcome.output === undefined
  const run = async (kind: Outcome['kind']): Promise<void> => {
    if (text.trim() === '' || isBusy) return
    setOutcome({ kind, name, text })
    const output = await applyFile(home, name, text, kind === 'check').catch(
      (failure: unknown): OutputView => ({
        stdout: '',
        stderr: getErrorMessage(failure),
        exitCode: 1,
      }),
    )
    setOutcome({ kind, name, text, output })
  }
  const goToLine = (line: number): void => revealLine(editor.current, line)

  return (
    <div className="yaml">
      <FileBar
        name={name}
        home={home}
        files={files}
        chapterFiles={chapterFiles}
        isBusy={isBusy}
        isEmpty={text.trim() === ''}
        onSelect={setSelectedName}
        onRun={(kind) => void run(kind)}
      />
      <div className="yaml-body">
        <CodeEditor
          text={text}
          label={texts.editor(name)}
          placeholder={texts.empty}
          highlightedLines={errorLines}
          error={visibleOutcome?.text === text ? error : null}
          textAreaRef={editor}
          onChange={(next) => {
            setSelectedName(name)
            putFile(home, name, next)
          }}
          onSubmit={() => void run('apply')}
        />
        <OutcomeView outcome={visibleOutcome} errors={errors} onGoToLine={goToLine} />
      </div>
    </div>
  )
}
