// The participants of an event as text: sender and receiver for a message, a single process for any other event.

import type { Row } from '../../session/protocol/views.ts'
import { useTexts } from '../i18n/use-texts.ts'

export function useWayOf(): (row: Row) => string {
  const { you } = useTexts().design
  return (row) => wayOf(row, you)
}

/** The user's commands pass through the kernel, which readers don't know, so they see "you". The start of the cluster shows no process. */
export function wayOf(row: Pick<Row, 'type' | 'process' | 'from' | 'to' | 'label'>, you: string): string {
  const { type, process, from, to, label } = row
  if (from !== null && to !== null) return `${from} → ${to}`
  return type === 'fault' || (type === 'command' && label !== 'boot') ? you : process
}
