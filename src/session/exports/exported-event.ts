// An event as it leaves the program. Tools that read traces know a controller's line as `summary`.

import type { TraceEvent } from '../../kernel/trace.ts'
import { sentenceOf } from '../projections/phrases/index.ts'

export const exportedEvent = (event: TraceEvent): object =>
  'fact' in event ? { ...event, summary: sentenceOf(event.fact).en } : event
