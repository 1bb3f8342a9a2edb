// The hint below a mistyped line: the mistake, and the corrected line.

import './command-hint.css'
import { useEffect, useState } from 'react'
import type { LineHint } from '../../../session/protocol/views.ts'
import { CommandLine } from '../../design/command-line.tsx'
import { Button } from '../../design/controls/button.tsx'
import { Sentence } from '../../design/sentence.tsx'
import { useTranslated } from '../../i18n/use-texts.ts'
import { call } from '../../store/host.ts'
import { runInTerminal } from '../../store/terminal-lines.ts'

/** The hint arrives after the output has scrolled to its end. */
const bringIntoSight = (box: HTMLElement | null): void => box?.scrollIntoView({ block: 'nearest' })

/** @param command the `seq` of the newest command, which has ended */
export function CommandHint({ command }: { readonly command: number }) {
  const translated = useTranslated()
  const [hint, setHint] = useState<LineHint | null>(null)
  useEffect(() => {
    // The error stands without a hint.
    call('hint').then(setHint, () => undefined)
  }, [])
  if (hint?.command !== command) return null
  return (
    <div ref={bringIntoSight} className="command-hint">
      <p>
        <Sentence text={translated(hint.text)} />
      </p>
      {hint.lines.map(({ line, text }) => (
        <Button shape="lines" key={line} onClick={() => runInTerminal(line, false)}>
          <Sentence text={translated(text)} />
          <CommandLine line={line} />
        </Button>
      ))}
    </div>
  )
}
