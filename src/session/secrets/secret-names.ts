// Rates a name by its words: `DB_PASSWORD_PROD` holds a secret, `secretName` refers to one, and `key` may hold anything.

/**
 * What a value must look like to count as a secret under a name.
 * - `certain`: any literal.
 * - `likely`: anything but a plain name, a number or a URL.
 * - `possible`: only a value that looks generated, or like a strong password.
 */
export type Rating = 'certain' | 'likely' | 'possible'

const anyOf = (words: string): RegExp => new RegExp(`^(?:${words.trim().split(/\s+/).join('|')})$`)

const PASSWORD = anyOf(String.raw`
  \w*pass(?:w(?:or)?ds?|phrase|code|commun|wort|key)? (?:db|my|root|admin|user|bind)?pwd? \w+pwd pswd? psk pword mima
  \w*(?:api|access|secret|private|master|app|auth|license|signing|encryption)keys? masterauth mnemonic
  .*(?:密码|口令|密钥|秘钥|私钥|令牌|凭证|凭据).*`)
const NOT_PASSWORD = anyOf(
  '(?:by|com|encom|sur|over|under|tres|multi|ask|ssh|ht|ch|old)(?:pass|passwd|pwd) htpasswd',
)
const CREDENTIAL = anyOf(String.raw`\w*secrets? \w*tokens? credentials? creds? authorization bearer`)
/** These count only at the end of a name. */
const LIKELY = anyOf('auth keys? salt pepper cookies? pat jwt hmac sk ak pin otp totp seed')
const POSSIBLE = anyOf('session sessionid sid sig signature dsn license login code community')

/** A key of these kinds is secret. */
const KEY_KINDS = anyOf(`api access secret private master app application auth license signing sign encryption
  encrypt account shared preshared subscription consumer session aes hmac jwt`)

/** After the word for the secret, these don't change the meaning. */
const NEUTRAL =
  anyOf(String.raw`\d+ value val data string str text txt plain plaintext raw b base hex hash hashed
  encoded prod production dev staging stage test qa uat live local old new current previous primary secondary`)
/** After the word for the secret, these make it a reference or a setting. */
const SETTING =
  anyOf(String.raw`\w*names? \w*files? \w*paths? dir directory folder location refs? reference from keys?
  ids? arn urls? uri endpoint host server port type kind class mode method provider manager store source format policy
  length len size min max count limit ttl age lifetime expir\w+ validity timeout interval duration period seconds
  minutes hours days enabled? disabled? required header field param prefix suffix pattern regex label annotations? env
  var namespace volume mount version algorithm encoder encryption authentication issuer audience scopes? email
  prompt hint message template generator stdin cert crt ya?ml json reset command cmd selector`)
/** Directly before the word for the secret, these do the same. */
const OTHER_MEANING =
  anyOf(`existing pull use has is allow enable require automount max min num proxy fastcgi uwsgi
  grpc scgi public pub host topology label sort partition primary foreign cache routing hash idempotency`)

function splitWords(name: string): readonly string[] {
  const words = name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+|\p{sc=Han}+/gu) ?? []
  return words.map((word) => word.toLowerCase())
}

/** Every rated name has one of these, which most names lack. */
const HINT =
  /pas|pw|ps[kw]|key|secret|token|cred|auth|bear|mnem|mima|salt|pep|cook|pat|jwt|hmac|[as]k|pin|otp|se[es]|si[dg]|dsn|lic|login|code|\p{sc=Han}/iu

function rateWord(words: readonly string[], index: number, name: string): Rating | null {
  const [previous = '', word = ''] = [words[index - 1], words[index]]
  const rest = words.slice(index + 1).filter((next) => !NEUTRAL.test(next))
  if (rest.some((next) => SETTING.test(next))) return null
  if (PASSWORD.test(word) && !NOT_PASSWORD.test(word)) {
    if (/^passw/.test(word)) return 'certain'
    return OTHER_MEANING.test(previous) && previous !== 'require' ? 'possible' : 'certain'
  }
  if (CREDENTIAL.test(word)) {
    // An annotation or a field such as `tlsSecret` names a Secret.
    const isReference =
      /^secrets?$/.test(word) && (name.includes('/') || /^(?:tls|ssl|ca|cert)$/.test(previous))
    if (isReference || OTHER_MEANING.test(previous)) return 'possible'
    // The flag is often a switch, or takes a name.
    return name === '--secret' || rest.length > 0 || /s$/.test(word) !== /^cred/.test(word)
      ? 'likely'
      : 'certain'
  }
  if (word === 'key' && KEY_KINDS.test(previous)) return rest.length > 0 ? 'likely' : 'certain'
  if (rest.length > 0) return null
  if (!LIKELY.test(word)) return POSSIBLE.test(word) ? 'possible' : null
  // Kubernetes calls the keys of labels, taints and ConfigMaps `key`.
  if (/^(?:keys?|seed)$/.test(name) || OTHER_MEANING.test(previous)) return 'possible'
  return /_(?:KEY|AUTH|PIN)$/.test(name) ? 'certain' : 'likely'
}

const RATINGS: readonly Rating[] = ['certain', 'likely', 'possible']

/** Returns null for a name that suggests no secret. */
export function rateName(name: string): Rating | null {
  if (!HINT.test(name)) return null
  const words = splitWords(name)
  // `passwordSecret` and `secretPasswordKey` say where a password is stored.
  const isLocation = /password.?secret$|secret.?\w*password.?key$|existing/i.test(name)
  const ratings = words.map((_word, index) => rateWord(words, index, name))
  const best = RATINGS.find((rating) => ratings.includes(rating)) ?? null
  return isLocation && best !== null ? 'possible' : best
}

export const isSensitiveName = (name: string): boolean => rateName(name) === 'certain'
