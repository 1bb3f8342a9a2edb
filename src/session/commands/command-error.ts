// A refused input, with the reason and the way to fix it. A refused input has changed nothing.
import type { Text } from '../protocol/text.ts'

export class CommandError extends Error {
  override readonly name = 'CommandError'
  readonly code: string
  /** The message in the languages of the page, where it has them. */
  readonly texts: Text | undefined

  constructor(code: string, message: string | Text) {
    super(typeof message === 'string' ? message : message.en)
    this.code = code
    this.texts = typeof message === 'string' ? undefined : message
  }
}
