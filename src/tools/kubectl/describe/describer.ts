// The type of a function that prints the details of an object.

import type { Task } from '../../../kernel/task.ts'
import type { JsonObject } from '../../../linux/encodings/json.ts'

/** Returns the description as text with tabs. The events are added afterwards. */
export type Describer = (object: JsonObject, nowMicros: number) => string | Task<string>
