// Converts an error to a message for the user.

import { EncodingError } from '../../session/shared/decode-file.ts'
import { quoteValue } from '../../session/shared/quote-value.ts'
import { CallRefused } from './backend-connection.ts'
import { isDownloadFailure } from './download-failures.ts'
import { useSettings } from './settings.ts'
import { NOT_DOWNLOADED } from './texts.ts'

/**
 * Returns the backend's translation for the page's language if there is one, and the error's message
 * otherwise.
 */
export function getErrorMessage(error: unknown): string {
  if ((error instanceof CallRefused || error instanceof EncodingError) && error.texts !== undefined)
    return error.texts[useSettings.getState().language]
  if (isDownloadFailure(error)) return NOT_DOWNLOADED[useSettings.getState().language]
  return error instanceof Error ? error.message : String(error)
}

/** Long enough for an error that lists the valid values. */
const MAX_QUOTED_LENGTH = 400

/**
 * Like `getErrorMessage`, for a notice about a link or a file. The backend's errors can repeat any part of those,
 * except that the errors about their format quote it themselves.
 */
export function quoteError(error: unknown): string {
  const message = getErrorMessage(error)
  const isRaw = error instanceof CallRefused && error.code !== 'BadLink' && error.code !== 'BadHistory'
  return isRaw ? quoteValue(message, MAX_QUOTED_LENGTH) : message
}
