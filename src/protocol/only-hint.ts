// The card of a mistyped command.
import type { NarrationCard } from './views.ts'

/** True if the act had no effect on the cluster, so there is nothing to wait for. */
export const isOnlyHint = ({ lines, next }: Pick<NarrationCard, 'lines' | 'next'>): boolean =>
  next.length === 0 && lines.length > 0 && lines.every(({ tone }) => tone === 'hint')
