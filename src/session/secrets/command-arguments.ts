// Finds the passwords that only a command's meaning gives away: after a short flag, at a position, or on its input.
// A command may be a line, or a list in YAML, JSON or source code.

import { isSensitiveName } from './secret-names.ts'
import { isPlainName } from './secret-values.ts'
import type { SecretSpan } from './spans.ts'
import { compile, findSpans, NAME, QUOTED, toMatchedSpan, toSpan, UNNAMED, WORD } from './spans.ts'

interface Client {
  readonly programs: RegExp
  /** The password is the next argument, or the rest of this one. */
  readonly flags?: readonly string[]
  /** Like `flags`, for a user and a password in one argument. */
  readonly loginFlags?: readonly string[]
  /** Matches the arguments before the password, joined by spaces. */
  readonly after?: RegExp
}

const programs = (names: string): RegExp => new RegExp(`^(?:${names.trim().split(/\s+/).join('|')})$`)

const CLIENTS: readonly Client[] = [
  {
    programs: programs(String.raw`mysql\w* mariadb(?:-\w+)? mongo\w* login sshpass cqlsh cypher-shell beeline
      rabbitmqadmin useradd usermod 7za? unrar rar`),
    flags: ['-p'],
  },
  { programs: programs('sqlcmd bcp osql ipmitool mosquitto_[ps]ub zip unzip'), flags: ['-P'] },
  { programs: programs(`ldap(?:search|add|modify|delete|whoami|passwd)`), flags: ['-w'] },
  { programs: programs('ldappasswd slappasswd'), flags: ['-s'] },
  {
    programs: programs(`(?:redis|valkey|keydb)-(?:cli|benchmark)`),
    flags: ['-a'],
    after: /(?:^| )auth$/i,
  },
  { programs: programs('openssl'), flags: ['-k'], after: /^passwd(?: -\w+)*$/ },
  { programs: programs('ssh-keygen'), flags: ['-N', '-P'] },
  { programs: programs(`snmp(?:walk|get|set|bulkwalk)`), flags: ['-c', '-A', '-X'] },
  { programs: programs('gh'), after: /^secret set .*(?:-b|--body)$/ },
  {
    programs: programs('curl etcdctl https? xh lftp smbclient rpcclient ab'),
    loginFlags: ['-u', '-U', '-a', '-A', '--user', '--proxy-user', '--auth'],
  },
  {
    programs: programs('htpasswd'),
    after: /^(?=.*-\w*b)(?:(?=.*-\w*n)|(?:-\w+ (?:\d+ )?)+\S+ )(?:-\w+ (?:\d+ )?)*[^-\d]\S*$/,
  },
  { programs: programs('mosquitto_passwd'), after: /^(?:-\w+ )+[^-]\S* \S+$/ },
  { programs: programs('rabbitmqctl'), after: /(?:add_user|change_password|authenticate_user) \S+$/ },
  { programs: programs('mc'), after: /^(?:alias set|config host add) \S+ \S+ \S+$|^admin user add \S+ \S+$/ },
  { programs: programs('vault bao'), after: /^(?:login|operator unseal)$/ },
  { programs: programs('sentinel'), after: /^auth-pass \S+$/ },
  { programs: programs('wpa_passphrase'), after: /^\S+$/ },
]

const PROGRAM = /(?<![\w.-])[a-z7][\w-]{0,30}(?=["']?[\s,\]])/g
const MAX_ARGUMENTS = 40
/** Spaces, a continued line, or what separates the items of a list, also between `command` and `args`. */
const SEPARATOR = String.raw`["']?(?:\]?,?\s{1,200}"?args"?:\s{0,200}(?:\[|- )|,\s{0,200}|\r?\n[ \t]{0,200}- |(?:[ \t]|\\\r?\n){1,200})`
const ARGUMENT = new RegExp(
  String.raw`${SEPARATOR}(?<value>${QUOTED}|(?:${WORD})(?:(?<=-\w|[:=%])(?:${QUOTED}))?)`,
  'dy',
)

interface Argument {
  readonly source: string
  readonly start: number
}

function readArguments(text: string, start: number): Argument[] {
  const list: Argument[] = []
  ARGUMENT.lastIndex = start
  for (
    let match = ARGUMENT.exec(text);
    match !== null && list.length < MAX_ARGUMENTS;
    match = ARGUMENT.exec(text)
  )
    list.push({ source: match.groups?.value ?? '', start: match.indices?.groups?.value?.[0] ?? 0 })
  return list
}

const unquote = (source: string): string => source.replace(/^(["'])(.*)\1$/s, '$2')

/** Describes an argument without its first `length` characters. */
function toRest({ source, start }: Argument, length: number): SecretSpan[] {
  const inner = unquote(source)
  if (length === 0) return toSpan(UNNAMED, source, start)
  return toSpan(UNNAMED, inner.slice(length), start + length + (inner === source ? 0 : 1))
}

function locateInArguments(program: string, client: Client, list: readonly Argument[]): SecretSpan[] {
  const { flags = [], loginFlags = [], after } = client
  const words = list.map(({ source }) => unquote(source))
  return list.flatMap((argument, index) => {
    const [word = '', previous = ''] = [words[index], words[index - 1]]
    // Short flags can be combined, as in `curl -su`.
    const isLogin = loginFlags.some(
      (flag) => word.startsWith(flag) || previous.replace(/^-\w+(?=\w)/, '-') === flag,
    )
    if (isLogin) return /[:%,]/.test(word) ? toRest(argument, word.search(/[:%,]/) + 1) : []
    const attached = flags.find((flag) => word.startsWith(flag))
    if (attached !== undefined)
      return /^-\w[a-z]*$/.test(word) && program === 'openssl'
        ? []
        : toRest(argument, word[2] === '=' ? 3 : 2)
    if (word.startsWith('-') || (program === 'sshpass' && index > 1)) return []
    // After `-p` and a space, MySQL expects the name of a database.
    if (flags.includes(previous))
      return /^m(?:ysql|aria)/.test(program) && isPlainName(word) ? [] : toRest(argument, 0)
    return index > 0 && after?.test(words.slice(0, index).join(' ')) ? toRest(argument, 0) : []
  })
}

function locateClientPasswords(text: string): SecretSpan[] {
  /** A program's name among its own arguments starts no other command. */
  const ends = new Map<string, number>()
  return [...text.matchAll(PROGRAM)].flatMap(({ 0: program, index }) => {
    const isArgument = index < (ends.get(program) ?? 0)
    const clients = isArgument ? [] : CLIENTS.filter((client) => client.programs.test(program))
    if (clients.length === 0) return []
    const list = readArguments(text, index + program.length)
    ends.set(program, list.at(-1)?.start ?? 0)
    return clients.flatMap((client) => locateInArguments(program, client, list))
  })
}

/** Either word suffices, because a command with a typo fails but stays in the history. */
const CREATE_SECRET = /(?<=\s)(?:secrets?|generic)(?=\s)(?:\\\r?\n|(?!\bcreate\s|[;&|] ).)*/g
const LITERAL_FLAG = String.raw`(?<=\s)-{0,2}(?:f\w{2,3}[-_]?)?lit\w{2,6}[= ]`
const KEY = `(?<key>${NAME})`
const LITERALS = [
  `${LITERAL_FLAG}(?:${KEY}(?: ?[=:] ?| (?!-)))?(?!["']${NAME}[=:])(?<value>${WORD})`,
  String.raw`${LITERAL_FLAG}(["'])${KEY}[=:](?<value>(?:(?!\1).){1,8192})\1`,
  String.raw`(?<=^generic \S{1,253} (?:\w{1,100}=\S{1,200} ){0,9}|^secret generic \S{1,253} (?:\w{1,100}=\S{1,200} ){0,9})(?!-)${KEY}=(?<value>${WORD})`,
].map((source) => compile(source))

/** An operator between quotes doesn't end the command. */
const maskOperators = (text: string): string =>
  text.replace(/"[^"\n]*"|'[^'\n]*'/g, (quoted) => quoted.replace(/[;&|]/g, '_'))

const locateLiterals = (text: string): SecretSpan[] =>
  [...maskOperators(text).matchAll(CREATE_SECRET)].flatMap(({ 0: { length }, index }) =>
    LITERALS.flatMap((pattern) => findSpans(text.slice(index, index + length), pattern, index)),
  )

const PRINTED = compile(
  String.raw`\b(?:echo(?: -[ne]{1,2})?|printf(?: ["']?%s(?:\\n)?["']?)?) (?<value>${WORD}) ?(?:\| ?(?<command>[^\n|;&]{1,200})|>>? ?(?<file>[\w./~-]{1,200}))`,
)
const READS_PASSWORD =
  /^base64(?! -[dD]| --decode)|-stdin\b|\bsudo -S|\b(?:ch)?passwd\b|\bkinit\b|\bsecret create\b|\bdata-file=-/

/** True for `password.txt` and `/run/secrets/api-token`. */
export const isSecretFileName = (path: string): boolean => isSensitiveName(path.replace(/.*\//, ''))

const locatePrintedPasswords = (text: string): SecretSpan[] =>
  [...text.matchAll(PRINTED)].flatMap((match) => {
    const { command = '', file = '', value = '' } = match.groups ?? {}
    if (!READS_PASSWORD.test(command) && !isSecretFileName(file)) return []
    const start = match.indices?.groups?.value?.[0] ?? 0
    return command.includes('chpasswd')
      ? toRest({ source: value, start }, unquote(value).indexOf(':') + 1)
      : toMatchedSpan(match, UNNAMED)
  })

const PATTERNS = [
  `ConvertTo-SecureString (?:-String )?(?<value>${QUOTED})`,
  // Any client that takes a user and then `-p`, unless that is a port.
  String.raw`(?<=\s)(?:-[uU]|--user(?:name)?)[ =]?[^\s-]\S{0,100} (?<!\b(?:mysql|maria)\w* .{0,200})-[pPw] (?!["']?(?:[\d.:]{1,21}(?:/\w+)?["']?(?!\S)|[-{[/]))(?<value>${WORD})`,
  String.raw`\b(?:sqlplus|sqlldr|expdp|impdp|rman)\b[^\n/]{1,80}/(?<value>[^\s@"']{1,200})`,
  String.raw`(?:-stdin|\bsudo -S|\bbase64)\b[^\n<|;]{0,200}<<< ?(?<!(?:-d|--decode) <<< ?)(?<value>${WORD})`,
  String.raw`(?<![\w-])-pass(?:in|out|word)? ["']?pass:(?<value>${WORD})`,
  String.raw`\b(?:SETUSER|setuser|user) \w{1,100} on [^\n>]{0,100}>(?<value>${WORD})`,
  String.raw`\b(?:IDENTIFIED|identified)(?: (?:WITH|with) \w{1,40})?\s{1,80}(?:BY|by|AS|as)(?: PASSWORD)?\s{1,80}(?<value>${WORD})`,
].map((source) => compile(source))

/** A function that logs in takes the password after the user. */
const LOGIN_CALL = compile(
  String.raw`(?:auth|login|connect(?:ion)?|credentials?|PDO|mysqli)\w{0,20} ?=? ?\((?:[^,()\n]{1,200},\s{0,80}){0,2}?["'][\w.@-]{1,100}["'](?<!(?:localhost|\.\w{1,20}|db)["'](?=,[^,()]{1,100},)),\s{0,80}(?<value>${QUOTED})`,
  'i',
)

export const locateCommandArguments = (text: string): readonly SecretSpan[] => [
  ...locateLiterals(text),
  ...locateClientPasswords(text),
  ...locatePrintedPasswords(text),
  ...[...PATTERNS, LOGIN_CALL].flatMap((pattern) => findSpans(text, pattern)),
]
