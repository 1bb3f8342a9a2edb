// Encodes progress as a code for a link. The code is the stored record, compressed, so it has every field.

import { gzipSync, strFromU8, strToU8 } from 'fflate'
import { decompress, SizeBudget } from '../../../linux/encodings/decompress.ts'
import { MAX_FILE_BYTES } from '../../../session/protocol/calls.ts'
import { fromBase64Url, toBase64Url } from '../../../session/shared/records/base64url.ts'
import type { RecordResult } from '../../../session/shared/records/record-format.ts'
import { parseRecord, toRecord } from '../../../session/shared/records/record-format.ts'
import type { Progress } from '../learning-path/progress.ts'
import { progressFormat } from '../learning-path/progress-format.ts'
import type { ProgressCatalog } from '../learning-path/progress-version-0.ts'
import { readProgressTokens } from '../learning-path/progress-version-0.ts'

/** A code of version 0 is alphanumeric. */
const RECORD_PREFIX = '_'

/** Unlike plain DEFLATE, gzip ends with the size, which reveals a link that a chat has cut short. */
export const encodeProgress = (progress: Progress): string =>
  RECORD_PREFIX +
  toBase64Url(gzipSync(strToU8(JSON.stringify(toRecord(progressFormat, progress))), { level: 9, mtime: 0 }))

function readPayload(code: string, catalog: ProgressCatalog): unknown {
  if (!code.startsWith(RECORD_PREFIX)) return readProgressTokens(code, catalog)
  try {
    const bytes = fromBase64Url(code.slice(RECORD_PREFIX.length))
    return JSON.parse(strFromU8(decompress('gzip', bytes, new SizeBudget(MAX_FILE_BYTES))))
  } catch {
    return null
  }
}

export const decodeProgress = (code: string, catalog: ProgressCatalog): RecordResult<Progress> =>
  parseRecord(progressFormat, readPayload(code, catalog))

/** Extracts the code from a link or a URL fragment. Returns null if there is none. */
export const extractProgressCode = (text: string): string | null =>
  /#progress=([\w-]*)/.exec(text)?.[1] ?? null
