// Shows the last command and its output below the stage: on one line, or completely if the lesson explains the output.

import './last-command.css'
import { Legend } from '../../ui/architecture/legend.tsx'
import { Button } from '../../ui/design/controls/button.tsx'
import { inPlace } from '../../ui/design/in-place.ts'
import { fitPrinted, isTable } from '../../ui/design/printed.ts'
import { ScrollBox } from '../../ui/design/scroll-box.tsx'
import { WholeWords } from '../../ui/design/whole-words.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { shortcut } from '../../ui/keyboard/keys.ts'
import { openTerminal, useMode } from '../../ui/store/mode.ts'
import { useShownView } from '../../ui/store/shown-view.ts'
import { fullLine, useTerminal } from '../../ui/store/terminal.ts'
import { useView } from '../../ui/store/view.ts'

/** The most lines of output. More would push the stage away, and the terminal shows everything. */
const MAX_LINES = 8
const MAX_IN_A_LINE = 2
/** The longest output that fits beside its command, in characters. */
const MAX_BESIDE = 60
/** The most characters in a line, and for the larger text of a presentation. */
const MAX_COLUMNS = 80
const MAX_IN_CLASS = 50

const asLine = (line: string) => <span>{`${line}\n`}</span>

export function LastCommand() {
  const texts = useTexts().app
  const start = useView(({ timeline }) => timeline.start)
  const command = useTerminal().findLast(({ at }) => at >= start)
  const view = useShownView()
  const isProof = useView(({ lesson }) => {
    // Beside the summary of a lesson, the figure and the sequence need the room to show all steps.
    if (view !== 'map' && lesson?.phase === 'end') return false
    return lesson?.readsOutput === true && lesson.phase !== 'moving' && !lesson.away
  })
  const present = useMode((mode) => mode.present)
  const legend = view === 'architecture' ? <Legend className="last-command-legend" /> : null
  // The strip stands from the start, so that the figure doesn't move when the first command comes.
  if (command === undefined) return legend === null ? null : <div className="last-command">{legend}</div>
  const printed = command.printed
    .map(({ text }) => text)
    .join('')
    .trimEnd()
  const lines = printed === '' ? [] : printed.split('\n')
  const isWhole = isProof && (lines.length > 1 || printed.length > MAX_BESIDE)
  const isTabular = isTable(printed)
  const room = { lines: MAX_LINES, columns: present ? MAX_IN_CLASS : MAX_COLUMNS }
  return (
    <section className={`last-command${isWhole ? ' is-whole' : ''}`} aria-label={texts.typed}>
      <b>{texts.you}</b>
      <Button
        variant="plain"
        aria-keyshortcuts={shortcut('terminal')}
        title={`${texts.openTerminal} (${shortcut('terminal')})`}
        onClick={openTerminal}
      >
        <code>
          {command.sign} <WholeWords>{fullLine(command)}</WholeWords>
        </code>
        {/* A table on one line would say nothing. */}
        {lines.length > 0 && lines.length <= MAX_IN_A_LINE && !isWhole && !isTabular ? (
          <code className="printed">{lines.join(' · ')}</code>
        ) : null}
        {isTabular && !isWhole ? <span className="printed">{texts.rows(lines.length - 1)}</span> : null}
      </Button>
      {legend}
      {isWhole ? (
        <ScrollBox as="pre" data-wraps={!isTabular}>
          <code>{inPlace(fitPrinted(printed, room).map(asLine))}</code>
        </ScrollBox>
      ) : null}
    </section>
  )
}
