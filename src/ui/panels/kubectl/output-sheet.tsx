// The output of the terminal: a sheet over the picture, above the input line. It opens for a line that was typed, and folds when the
// user turns to the picture.

import type { ReactNode } from 'react'
import { lazy, Suspense, useEffect, useMemo, useRef, useState } from 'react'
import type { CommandView } from '../../../protocol/views.ts'
import { useHowLong } from '../../design/moment.ts'
import { isTable } from '../../design/printed.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { usePractice } from '../../store/exercise.ts'
import { tellsOnly } from '../../store/run-command.ts'
import { EDITOR_SIGN, fullLine, SIGN, useTerminal } from '../../store/terminal.ts'
import { useView } from '../../store/view.ts'
import { firstLines } from './first-lines.ts'
import type { Stray } from './terminal.ts'
import { showOutput, useTyping } from './terminal.ts'

const BesideCommand = lazy(() =>
  import('../../exercise/beside-command.tsx').then((module) => ({ default: module.BesideCommand })),
)

const CommandHint = lazy(() =>
  import('../../exercise/command-hint.tsx').then((module) => ({ default: module.CommandHint })),
)

type Entry = CommandView | Stray

/** The lines in the terminal at the cursor, sorted by time. */
function useEntries(): readonly Entry[] {
  const commands = useTerminal()
  const strays = useTyping((typing) => typing.strays)
  const clearedUntil = useTyping((typing) => typing.clearedUntil)
  const seen = useView(({ clock }) => strays.filter(({ at }) => at <= clock.now).length)
  return useMemo(
    () =>
      [...commands.filter(({ at }) => at > clearedUntil), ...strays.slice(0, seen)].toSorted(
        (a, b) => a.at - b.at,
      ),
    [commands, strays, seen, clearedUntil],
  )
}

/** True if there is something to show or to fold. */
export function useHasOutput(): boolean {
  const isAsked = useTyping(({ asked }) => asked.length > 0)
  return useEntries().length > 0 || isAsked
}

export function OutputSheet() {
  const texts = useTexts().kubectl
  const entries = useEntries()
  const { asked, isOpen } = useTyping()
  // In an exercise the terminal has the room, and its output is always there.
  const isPractising = usePractice() !== null
  const isShown = (isOpen || isPractising) && entries.length + asked.length > 0
  const sheet = useRef<HTMLDivElement>(null)
  useFolding(sheet)
  useFoldingAfterChange(sheet, entries.at(-1))
  // The newest command is at the end, as in every terminal. The sheet has room for it, and covers no more of the picture.
  useEffect(() => {
    const box = sheet.current
    const newest = box?.querySelector<HTMLElement>('.terminal-entry:last-child')
    if (box === null || newest == null || !isShown) return
    box.style.setProperty('--newest', `${newest.offsetHeight}px`)
    box.scrollTo(0, box.scrollHeight)
  }, [entries, asked, isShown])
  return (
    <div ref={sheet} className="terminal-sheet" hidden={!isShown}>
      <div className="terminal-output mono" role="log" aria-label={texts.output}>
        {entries.length + asked.length === 1 ? <p className="terminal-note">{texts.keys}</p> : null}
        {entries.map((entry) =>
          'seq' in entry ? (
            <Command key={entry.seq} command={entry} isNewest={entry === entries.at(-1)} />
          ) : (
            <StrayLine key={`stray ${entry.id}`} stray={entry} />
          ),
        )}
        {asked.map(({ id, line }) => (
          <Line key={id} line={line} note={texts.running} />
        ))}
      </div>
    </div>
  )
}

/** The buttons that change the cluster or the time, or tell more about a thing in the picture. */
const ACTS = '#stage, [role="menu"], [data-acts], .narrator-skip'

type Sheet = { readonly current: HTMLElement | null }

/** The sheet stays while the user types, or reads it. */
function foldUnlessUsed({ current: box }: Sheet): void {
  const selection = document.getSelection()
  const isRead =
    box?.matches(':hover') === true ||
    (selection?.isCollapsed === false && box?.contains(selection.anchorNode) === true)
  if (!isRead && useTyping.getState().draft === '') showOutput(false)
}

/** Folds the sheet with the next act on the stage, so that its effects are seen. A button whose command only prints something opens it. */
function useFolding(sheet: Sheet): void {
  useEffect(() => {
    const onClick = ({ target }: MouseEvent): void => {
      const act = target instanceof Element ? target.closest(ACTS) : null
      if (act === null) return
      if (act.matches('[data-tells]')) showOutput(true)
      else foldUnlessUsed(sheet)
    }
    document.addEventListener('click', onClick, true)
    return () => document.removeEventListener('click', onClick, true)
  }, [sheet])
}

/** kubectl ends with such a line after a change: `deployment.apps/web scaled`. */
const CONFIRMED = /^[\w.-]+(?:\/\S+| "[^"]+") (?:[a-z]+ )*[a-z]+ed\b.*\n?$/m
const READ_MILLIS = 3_000

/** The sheet covers the lost visitors of the floor. So a mere confirmation folds when it has been read. */
function useFoldingAfterChange(sheet: Sheet, newest: Entry | undefined): void {
  const isVisited = useView(({ views }) => Object.keys(views.visits?.services ?? {}).length > 0)
  const isOver =
    newest !== undefined && 'seq' in newest && newest.exitCode === 0 && !tellsOnly(fullLine(newest))
  const isChange = isOver && newest.printed.length > 0 && !newest.printed.some(({ text }) => isTable(text))
  const confirmed = isChange && CONFIRMED.test(newest.printed.at(-1)?.text ?? '') ? newest.seq : null
  useEffect(() => {
    if (!isVisited || confirmed === null) return
    const timer = setTimeout(foldUnlessUsed, READ_MILLIS, sheet)
    return () => clearTimeout(timer)
  }, [sheet, isVisited, confirmed])
}

interface LineProps {
  readonly line: string
  readonly sign?: string
  readonly note: string | null
  readonly children?: ReactNode
  /** It stands below the note. */
  readonly hint?: ReactNode
}

function Line({ line, sign = SIGN, note, children, hint }: LineProps) {
  return (
    <div className="terminal-entry">
      {sign === EDITOR_SIGN ? null : (
        <p>
          <span className="terminal-sign" aria-hidden="true">
            {sign}{' '}
          </span>
          {line}
        </p>
      )}
      {children}
      {note !== null && <p className="terminal-note">{note}</p>}
      {hint}
    </div>
  )
}

function Command({ command, isNewest }: { readonly command: CommandView; readonly isNewest: boolean }) {
  const texts = useTexts().kubectl
  const isPractising = usePractice() !== null
  const { printed, exitCode } = command
  const clockNote = useClockNote(command)
  // The editor was closed, and the command had nothing to say.
  if (command.sign === EDITOR_SIGN && printed.length === 0 && exitCode === 0) return null
  const note = exitCode === null ? texts.running : exitCode === 0 ? clockNote : texts.exit(exitCode)
  const hint = !isNewest ? null : !isPractising ? (
    <Meanwhile after={command.seq} />
  ) : exitCode === null ? null : (
    <Suspense fallback={null}>
      <CommandHint command={command.seq} />
    </Suspense>
  )
  return (
    <Line line={fullLine(command)} sign={command.sign} note={note} hint={hint}>
      {isPractising ? (
        <Suspense fallback={null}>
          <BesideCommand command={command} />
        </Suspense>
      ) : null}
      {printed.map(({ seq, stream, text }) => (
        <Output
          key={`${stream} ${seq}`}
          text={text}
          // Many programs write harmless messages to stderr, such as the time that they took.
          className={stream === 'stderr' && exitCode !== 0 ? 'terminal-stderr' : undefined}
        />
      ))}
    </Line>
  )
}

/** The lab's clock begins when the cluster is ready, so the times in a log seem to lie in the future. Null: there are no such times. */
function useClockNote({ line, printed }: CommandView): string | null {
  const texts = useTexts().kubectl
  const howLong = useHowLong()
  const start = useView(({ timeline, practice }) => (practice === null ? timeline.start : 0))
  const hasTimes = /\blogs\b/.test(line) && printed.some(({ text }) => /\d\d:\d\d:\d\d/.test(text))
  return hasTimes && start > 0 ? texts.logClock(howLong(start)) : null
}

const MEANWHILE_LINES = 4

/** The newest lines of earlier commands that still run, such as `get pods --watch`. Their own place has scrolled out of sight. */
function Meanwhile({ after }: { readonly after: number }) {
  const texts = useTexts().kubectl
  return useTerminal().map((command) =>
    command.exitCode === null && command.meanwhile?.after === after ? (
      <div key={command.seq} className="terminal-meanwhile">
        <p className="terminal-note">{texts.meanwhile(fullLine(command))}</p>
        <pre>{command.meanwhile.text.trimEnd().split('\n').slice(-MEANWHILE_LINES).join('\n')}</pre>
      </div>
    ) : null,
  )
}

function StrayLine({ stray: { line, refusal } }: { readonly stray: Stray }) {
  const texts = useTexts().kubectl
  if (refusal === null) return <Line line={`${line} ${texts.gaveUp}`} note={null} />
  return (
    <Line line={line} note={texts.exit(1)}>
      <Output text={refusal} className="terminal-stderr" />
    </Line>
  )
}

function Output({ text, className }: { readonly text: string; readonly className: string | undefined }) {
  const texts = useTexts().kubectl
  const [parts, setParts] = useState(1)
  const shown = useMemo(() => firstLines(text, parts), [text, parts])
  return (
    <>
      <pre className={className} data-wraps={!isTable(text)}>
        {shown.text}
      </pre>
      {shown.more > 0 && (
        <button type="button" className="terminal-more" onClick={() => setParts(parts + 1)}>
          {texts.showMore(shown.more)}
        </button>
      )}
    </>
  )
}
