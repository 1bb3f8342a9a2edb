// The output of a command in the terminal.
import type { CommandView, PrintedView } from '../projections/stage-view.ts'

export const printedBy = ({ printed }: CommandView, wanted: PrintedView['stream']): string =>
  printed.flatMap(({ stream, text }) => (stream === wanted ? [text] : [])).join('')
