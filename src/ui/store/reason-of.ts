// The message of an error, for the reader.

import { CallRefused } from './host-connection.ts'
import { useSettings } from './settings.ts'

/** In the page's language if the host has a translation, otherwise the error's own message. */
export function reasonOf(error: unknown): string {
  if (error instanceof CallRefused && error.texts !== undefined)
    return error.texts[useSettings.getState().language]
  return error instanceof Error ? error.message : String(error)
}
