// Writes texts so that a shell reads them back as they were: `printf %q`, `${x@Q}`, `declare -p`, `set -x`.

/** Control characters have no other way to be written. */
const CONTROLS = /\p{Cc}/u
const LETTERS: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\u0007': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\v': '\\v',
  '\u001b': '\\E',
  '\\': '\\\\',
  "'": "\\'",
}

const dollarQuoted = (text: string): string =>
  `$'${[...text]
    .map((one) => {
      if (Object.hasOwn(LETTERS, one)) return LETTERS[one]
      return CONTROLS.test(one) ? `\\${one.charCodeAt(0).toString(8).padStart(3, '0')}` : one
    })
    .join('')}'`

/** `'it'\''s'` */
export const inSingleQuotes = (text: string): string =>
  CONTROLS.test(text) ? dollarQuoted(text) : `'${text.replaceAll("'", "'\\''")}'`

/** `it\'s`, as `printf %q` does. */
export function withBackslashes(text: string): string {
  if (text === '') return "''"
  if (CONTROLS.test(text)) return dollarQuoted(text)
  return text.replace(/[^\w@%+=:./,\-\u0080-\uffff]/g, '\\$&').replace(/^~/, '\\~')
}

/** `"a \$b"`, as `declare -p` does. */
export const inDoubleQuotes = (text: string): string =>
  CONTROLS.test(text) ? dollarQuoted(text) : `"${text.replace(/[\\"$`]/g, '\\$&')}"`

/** In quotes only where it needs them, as `set -x` prints the words of a command. */
export const quotedIfNeeded = (text: string): string =>
  text !== '' && /^[\w@%+=:./,\-\u0080-\uffff]+$/.test(text) ? text : inSingleQuotes(text)
