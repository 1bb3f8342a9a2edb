// Progressive help for an exercise. A single link reveals one more stage with each click: first the author's
// hints, then the diagnosis, and finally the solution.

import type { ReactNode } from 'react'
import type { Block, PageView } from '../../../../session/protocol/views.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { CodeLines } from '../../../../ui/design/prose.tsx'
import { scrollIntoViewRef } from '../../../../ui/design/scroll-into-view.ts'
import { renderStaticChildren } from '../../../../ui/design/static-children.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useLazyTexts, useTexts } from '../../../../ui/i18n/use-texts.ts'
import { useProblems } from '../../../../ui/page/column/backend-queries.ts'
import { NowPanel } from '../../../../ui/page/column/now-panel.tsx'
import { runInTerminal } from '../../../../ui/store/run-in-terminal.ts'
import { Blocks, Inlines } from './document.tsx'
import { recordHintViewed, recordSolutionViewed } from './help-usage.ts'

type HintStage =
  | Extract<Block, { kind: 'details' }>
  | { kind: 'diagnosis' }
  | { kind: 'solution'; lines: string; solutionBlocks: readonly Block[] | undefined }

/**
 * Splits a page into its task and its hint stages. Only the trailing `details` blocks of a page with a check
 * become hints.
 */
export function splitTaskAndHints(page: PageView, language: keyof PageView['blocks']) {
  const { hasCheck, solution, writtenSolution } = page
  const blocks = page.blocks[language]
  const end = hasCheck ? blocks.findLastIndex(({ kind }) => kind !== 'details') + 1 : blocks.length
  const stages: readonly HintStage[] = [
    ...blocks.slice(end).filter((block) => block.kind === 'details'),
    ...(hasCheck ? [{ kind: 'diagnosis' } as const] : []),
    ...(solution === null
      ? []
      : [{ kind: 'solution', lines: solution, solutionBlocks: writtenSolution?.[language] } as const]),
  ]
  return { task: blocks.slice(0, end), stages }
}

export function HintLink({ stage, onReveal }: { readonly stage: HintStage; onReveal(): void }) {
  const { showDiagnosis } = useLazyTexts().column
  const texts = useTexts(practiceTexts).exercise
  const handleClick = (): void => {
    if (stage.kind === 'solution') recordSolutionViewed()
    else recordHintViewed(stage.kind === 'details' ? JSON.stringify(stage.blocks) : stage.kind)
    onReveal()
  }
  const label = stage.kind === 'solution' ? texts.solution : showDiagnosis
  return (
    <Button variant="quiet" shape="lines" className="exercise-hint-link" onClick={handleClick}>
      {stage.kind === 'details' ? <Inlines content={stage.summary} /> : label}
    </Button>
  )
}

function renderHintContent(stage: HintStage): ReactNode {
  if (stage.kind === 'details') return <Blocks blocks={stage.blocks} />
  if (stage.kind !== 'solution') return <Diagnosis isHint />
  if (stage.solutionBlocks === undefined) return <Solution lines={stage.lines.trimEnd()} />
  return <Blocks blocks={stage.solutionBlocks} />
}

const renderHint = (stage: HintStage): ReactNode => (
  <div ref={scrollIntoViewRef} className="exercise-text exercise-hint">
    {renderHintContent(stage)}
  </div>
)

export const Hints = ({ stages }: { readonly stages: readonly HintStage[] }) => (
  <div aria-live="polite">{renderStaticChildren(stages.map(renderHint))}</div>
)

/** @param isHint true while the task is unsolved, so that a healthy cluster doesn't look like a success */
export function Diagnosis({ isHint = false }: { readonly isHint?: boolean }) {
  return (
    <div className="diagnosis-hint">
      <NowPanel problems={useProblems()} isHint={isHint} />
    </div>
  )
}

function Solution({ lines }: { readonly lines: string }) {
  const texts = useTexts(practiceTexts).exercise
  return (
    <Button
      shape="lines"
      className="exercise-listing"
      data-action
      title={texts.run}
      onClick={() => runInTerminal(lines, false)}
    >
      <CodeLines text={lines} />
      <span aria-hidden="true">⏎</span>
    </Button>
  )
}
