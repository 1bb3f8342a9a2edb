// Finds the secrets that their own form gives away: logins in URLs, private keys, password hashes and tokens.
// Most vendors' tokens are recognized as random text, so only those that may have a single case are listed.

import { decodeText, hasMixedCharacters, isBase64, isPlainName, looksGenerated } from './secret-values.ts'
import type { SecretSpan } from './spans.ts'
import { compile, findSpans, UNNAMED } from './spans.ts'

const TOKEN_PREFIX = String.raw`gh[pousr]_|github_pat_|gl(?:pat|rt|dt|sa)[-_]|xox[a-z]-|xapp-|[sr]k_(?:live|test)_|whsec_|sk-|shp(?:at|ss|ca)_|do[opr]_v1_|dckr_pat_|npm_|pypi-|hf_|hv[sb]\.|dapi|key-|SG\.|AIza|ya29\.|AGE-SECRET-KEY-`
const HOST = String.raw`[\w.$[{(-]`

const FORMATS = [
  // A password in a URL may contain `@` and `/`, although it should be escaped.
  String.raw`://[^\s/:"']{0,200}:(?!\d{1,5}[/?,])(?<value>(?:(?!://)[^\s"']){1,200})@${HOST}`,
  String.raw`\b(?:https?)://(?!(?:git|user|admin)@)(?<value>[^\s/:@"']{3,200})(?::(?:x-oauth-basic)?)?@`,
  String.raw`(?<![^\s"'=])[\w.-]{1,100}:(?<value>[^\s/"']{1,200})@(?:(?:tcp|unix)\(|[\w.-]{1,200}:\d{2,5}\b(?<!sha\d+:\d+))`,
  String.raw`:thin:\w{1,100}/(?<value>[^\s@"']{1,200})@`,
  String.raw`hook[\w./-]{0,200}/(?<value>(?=[a-zA-Z_-]{0,200}\d)[\w-]{20,200})(?![\w./-])`,
  String.raw`\bBearer (?<value>(?![a-z]{1,20}\b(?![\w.-]))[\w.+/=$~-]{8,8192})`,
  // A user and a password, joined by a colon.
  String.raw`(?:(?:auth|AUTH|login|LOGIN|user add)\w{0,20}(?: |=|: )["']?[\w.-]{1,100}|^[ \t]{0,200}(?:root|admin)|(?<=\s)[\w.]{1,64}@[\w-]{1,60}\.[\w.-]{1,60}):(?!\d{1,5}\b|/|latest|v\d)(?<value>[^\s:"',]{4,200})(?<!\.git)(?=["',]|\r?$)`,
  String.raw`^[ \t-]{0,200}["']?\w{1,100}:(?<=passw[^]{0,300})(?![\d/])(?<value>[^\s:"']{4,200})["']?\r?$`,
  String.raw`(?<![^\s"'=])\w{1,100}:(?<value>(?!\d{1,5}:)[^\s:"']{4,200}):\d{3,5}:\d{0,5}(?![^\s:"'])`,
  // A line of `.pgpass`, and one of PgBouncer's `userlist.txt`.
  String.raw`(?<![^\s"'])[\w.*-]{1,200}:(?:\d{4,5}|\*):[\w*-]{1,100}:[\w*.@-]{1,100}:(?<value>[^\s"']{1,200})(?=["']|\r?$)`,
  String.raw`^[ \t]{0,200}"\w{1,100}" (?<value>"[^\s"]{4,200}")\r?$`,
  String.raw`(?<value>(?:\$\$?(?:apr1|2[abxy]|[156y]|argon2\w{1,2}|pbkdf2[\w-]{0,10})\$|\{S?SHA\d{0,3}\}|SCRAM-SHA-256\$)[\w$./+=,:-]{16,400})`,
  String.raw`PRIVATE KEY(?: BLOCK)?-----(?:\s|\\n){1,200}(?<value>[\w+/=](?:(?:(?!--)[\w+/=\s\\:,.-]){0,16384}?[\w+/=])??)(?:\s|\\n){1,200}-----END`,
  String.raw`(?<![\w.-])(?<value>(?:${TOKEN_PREFIX})(?![a-z.-]{0,400}(?![\w.-]))(?=[\w.-]{0,400}?[A-Za-z\d]{16})[\w.-]{16,400}|(?:AKIA|ASIA|LTAI|AKID)[A-Za-z\d]{12,40}\b|eyJ[\w-]{8,8192}\.[\w-]{8,8192}\.[\w-]{0,8192})`,
].map((source) => compile(source))

const toFoundSpan = (value: string, start: number, isEncoded = false): SecretSpan => ({
  key: UNNAMED,
  value,
  start,
  end: start + value.length,
  isEncoded,
})

const RUN = /(?<![\w+/=-])[\w+/=-]{20,}/g
/** A longer text is a certificate or a file. */
const MAX_TOKEN_LENGTH = 300
const MIN_TOKEN_LENGTH = 20
/** Public keys, certificates, checksums and encrypted data are random too. */
const PUBLIC_BEFORE =
  /(?:\b(?:ssh|ecdsa)-[\w-]+ |sha\d+[:=] ?|(?:checksum|digest|fingerprint|public_?key)\S* ?|base64,|data:|(?:-----|[\w+/]{40})\s+)$/i

function locateRandomTokens(text: string): SecretSpan[] {
  // The apiserver rejects a ConfigMap whose binary data isn't base64.
  const mustBeEncoded = text.includes('binaryData')
  return [...text.matchAll(RUN)].flatMap(({ 0: run, index }) => {
    if (run.length > MAX_TOKEN_LENGTH || !hasMixedCharacters(run) || /^sha\d+-/.test(run)) return []
    const end = index + run.length
    const isWrapped = /^\r?\n[ \t]*[A-Za-z\d+/]{40}/.test(text.slice(end, end + 100))
    if (isWrapped || PUBLIC_BEFORE.test(text.slice(Math.max(0, index - 80), index))) return []
    const isWhole = isBase64(run) && text[index - 1] !== '.'
    return [...run.matchAll(isWhole ? /.+/g : /[\w+-]+=*(?![\w+-])/g)].flatMap(
      ({ 0: word, index: offset }) => {
        const isToken = word.length >= MIN_TOKEN_LENGTH && hasMixedCharacters(word) && looksGenerated(word)
        // The redactor searches text in base64 after decoding it.
        const isText = decodeText(word) !== undefined
        return isToken && !isText ? [toFoundSpan(word, index + offset, isWhole && mustBeEncoded)] : []
      },
    )
  })
}

/** A word with letters of both cases, digits and punctuation is hardly anything but a password. */
const STRONG_PASSWORD = /(?<![^\s"'=:,>(：\p{sc=Han}])[A-Za-z\d][\w!@#$%^&*+?~.-]{7,63}(?![^\s"',;<)，。])/gu
const NOT_PASSWORD = /@[\w-]+\.[a-z]|\$[A-Z_]{2}|%[\dA-F]{2}|&&|@v?\d+\.\d|^\d+[KMG]i@/

/** Near one of these words, it needs no punctuation, unless a field says that it is a name. */
const LOGIN_CONTEXT = /passw|pwd|credential|login|unseal|community|\busers?[:_,]|\bINSERT\b|账号|密码/i
const NAME_FIELD =
  /(?:name|key|kind|type|image|class|user|host|id|algorithm|mechanism|version|ref)["']?(?: ?[:=] ?|>)["']?$/i
const MAX_CONTEXT_LENGTH = 200

function isStrongPassword(text: string, word: string, start: number): boolean {
  if (!hasMixedCharacters(word) || NOT_PASSWORD.test(word)) return false
  if (/[!@#$%^&*]/.test(word)) return true
  const before = text.slice(Math.max(0, start - MAX_CONTEXT_LENGTH), start)
  const isMember = /\.[A-Za-z]|(?:Exception|Error|Module)$/.test(word)
  return LOGIN_CONTEXT.test(before) && !NAME_FIELD.test(before) && !isMember && decodeText(word) === undefined
}

const locateStrongPasswords = (text: string): SecretSpan[] =>
  [...text.matchAll(STRONG_PASSWORD)]
    .filter(({ 0: word, index }) => isStrongPassword(text, word, index))
    .map(({ 0: word, index }) => toFoundSpan(word, index))

/** A key alone in a URL of another scheme, or before a password, is told from a user by its looks. */
const URL_USER = compile(String.raw`://(?<value>[^\s/:@"']{16,200})(?::[^\s/@"']{0,200})?@`)

export const locateSecretFormats = (text: string): readonly SecretSpan[] => [
  ...FORMATS.flatMap((pattern) => findSpans(text, pattern)),
  ...findSpans(text, URL_USER).filter(({ value }) => !isPlainName(value)),
  ...locateRandomTokens(text),
  ...locateStrongPasswords(text),
]
