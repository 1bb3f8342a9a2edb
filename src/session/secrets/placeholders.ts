// The texts that stand for secrets.

import { encodeBase64 } from '../../linux/encodings/base64.ts'
import { decodeText } from './secret-values.ts'

export const SECRET_PLACEHOLDER = 'replaced-by-vitrine'

/** The apiserver parses Docker's keys as JSON. `{}` has no quotes, so it fits into any quoted text. */
export const placeholderFor = (key: string, suffix = ''): string =>
  key === '.dockerconfigjson' || key === '.dockercfg' ? '{}' : SECRET_PLACEHOLDER + suffix

const AES_KEY_BYTES = 32

/** The apiserver starts only if each `secret` of its EncryptionConfiguration is an AES key in base64. */
export const placeholderForValue = (key: string, value: string, suffix: string): string =>
  key === 'secret' && /^(?:[\w+/]{22}==|[\w+/]{43}=)$/.test(value)
    ? encodeBase64((SECRET_PLACEHOLDER + suffix).padEnd(AES_KEY_BYTES))
    : placeholderFor(key, suffix)

/** An empty Docker configuration is no secret either. */
export const isPlaceholder = (value: string): boolean =>
  /^(?:replaced-by-vitrine(?:-\d+)*\s*|\{\}|\{"auths":\{\}\}|)$/.test(decodeText(value) ?? value)

/** Every second part is a placeholder, or a word in base64 that contains one. */
export function splitAtPlaceholders(text: string): readonly string[] {
  const parts: string[] = []
  let position = 0
  for (const { 0: word, index } of text.matchAll(
    /replaced-by-vitrine(?:-\d+)*|(?<![A-Za-z\d+/])[A-Za-z\d+/]{26,}={0,2}/g,
  ))
    if ((decodeText(word) ?? word).includes(SECRET_PLACEHOLDER)) {
      parts.push(text.slice(position, index), word)
      position = index + word.length
    }
  return [...parts, text.slice(position)]
}
