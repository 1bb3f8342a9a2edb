// Hides the winner of a scheduling decision, because a question may be asking for it. Until the reader answers, the row says
// only that there was a decision, and about which Pod.

import type { Row } from '../../session/protocol/views.ts'
import { useView } from '../store/view.ts'

export const coverRow = (row: Row): Row =>
  row.type === 'schedule' ? { ...row, label: '→ ?', detail: row.detail.split(' ')[0] ?? '' } : row

/** Returns a function that gives a row as it may be shown now. */
export function useCovered(): (row: Row) => Row {
  const isAsking = useView(({ lesson }) => lesson?.phase === 'question')
  return isAsking ? coverRow : asItIs
}

const asItIs = (row: Row): Row => row
