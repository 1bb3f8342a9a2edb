// The author's solution, collapsed until the reader asks for it.

import { Button } from '../../../../ui/design/controls/button.tsx'
import { CodeLines } from '../../../../ui/design/prose.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { runInTerminal } from '../../../../ui/store/terminal-lines.ts'
import { noteSolution } from './help-opened.ts'

export function Solution({ lines }: { readonly lines: string }) {
  const texts = usePracticeTexts().exercise
  return (
    <details className="exercise-solution" onToggle={() => noteSolution(lines)}>
      <summary>{texts.solution}</summary>
      <Button
        shape="lines"
        className="exercise-listing"
        data-action
        title={texts.run}
        onClick={() => runInTerminal(lines.trimEnd(), false)}
      >
        <CodeLines text={lines.trimEnd()} />
        <span aria-hidden="true">⏎</span>
      </Button>
    </details>
  )
}
