// Decodes the Secret in which Helm stores one revision of a release: JSON, compressed with gzip and encoded
// in base64 twice. The Helm detail view uses this too, without loading the rest of Helm.

import { decodeBase64, decodeBytes } from '../../../linux/encodings/base64.ts'
import { bytesToText } from '../../../linux/encodings/byte-text.ts'
import { decompress, SizeBudget } from '../../../linux/encodings/decompress.ts'
import type { Json } from '../../../simulator/json.ts'
import { parseJson } from '../../../simulator/json.ts'
import { getString } from '../../shared/fields.ts'

const MAX_RELEASE_BYTES = 16 * 1024 * 1024

/** Returns undefined for invalid or oversized data. Helm skips releases that it cannot decode. */
export function decodeReleaseSecret(secret: Json): Json | undefined {
  const bytes = decodeBytes(decodeBase64(getString(secret, 'data', 'release')) ?? '')
  if (bytes === undefined) return undefined
  try {
    return parseJson(
      bytesToText(decompress('gzip', Uint8Array.from(bytes), new SizeBudget(MAX_RELEASE_BYTES))),
    )
  } catch {
    return undefined
  }
}
