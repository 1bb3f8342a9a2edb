// `useradd`, `usermod`, `groupadd` and related programs on a machine. They write `/etc/passwd`, `/etc/group` and `/etc/shadow`,
// and print the messages of shadow-utils. Leaves out interactive prompts and password rules.
import { encodeBytes } from '../../linux/encodings/base64.ts'
import { formatTime, VIRTUAL_EPOCH_SECONDS } from '../../linux/encodings/time.ts'
import type { Group, User } from '../../linux/files/accounts.ts'
import {
  formatGroupLine,
  formatPasswdLine,
  GROUPS_PATH,
  readColonSeparatedRows,
  readGroups,
  readUsers,
  USERS_PATH,
} from '../../linux/files/accounts.ts'
import { mkdirAll } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { Call, Program } from '../../linux/shell/program.ts'

const SHADOW_PATH = '/etc/shadow'
/** The exit codes of shadow-utils. */
const EXIT_CODE = {
  usage: 2,
  badArgument: 3,
  idInUse: 4,
  notFound: 6,
  groupInUse: 8,
  nameInUse: 9,
  passwordUnchanged: 10,
} as const
/** The GID of the `users` group, which is the default primary group with `--no-user-group`. */
const USERS_GID = 100

const MIN_REGULAR_ID = 1_000
const MAX_SYSTEM_ID = 999

const writeAccounts = (call: Call, users: readonly User[], groups: readonly Group[]): void => {
  const { files } = call.system
  files.write(USERS_PATH, users.map(formatPasswdLine).join(''))
  files.write(GROUPS_PATH, groups.map(formatGroupLine).join(''))
}

/** Finds an unused UID or GID. Regular IDs count up from 1000, and system IDs count down from 999. */
function findFreeId(usedIds: readonly number[], isSystem: boolean): number {
  let id = isSystem ? MAX_SYSTEM_ID : MIN_REGULAR_ID
  while (usedIds.includes(id)) id += isSystem ? -1 : 1
  return id
}

const findGroup = (groups: readonly Group[], nameOrId: string): Group | undefined =>
  groups.find(({ name, gid }) => name === nameOrId || String(gid) === nameOrId)

/** Adds the user to, or removes the user from, each group according to `shouldBeMember`. */
const updateMemberships = (
  groups: readonly Group[],
  name: string,
  shouldBeMember: (group: Group) => boolean,
) =>
  groups.map((group): Group => {
    if (shouldBeMember(group) === group.members.includes(name)) return group
    const otherMembers = group.members.filter((member) => member !== name)
    return { ...group, members: shouldBeMember(group) ? [...otherMembers, name] : otherMembers }
  })

const matchesAnyGroup =
  (namesOrIds: readonly string[]) =>
  ({ name, gid }: Group): boolean =>
    namesOrIds.includes(name) || namesOrIds.includes(String(gid))

const LONG_OPTIONS = {
  'create-home': 'm',
  home: 'd',
  'home-dir': 'd',
  shell: 's',
  gid: 'g',
  groups: 'G',
  uid: 'u',
  system: 'r',
  'no-create-home': 'M',
  'no-user-group': 'N',
  append: 'a',
  login: 'l',
  lock: 'L',
  'move-home': 'm',
  comment: 'c',
  password: 'p',
  expiredate: 'e',
  inactive: 'f',
  'non-unique': 'o',
  unlock: 'U',
}

const getListOption = (options: Options, letter: string): readonly string[] =>
  (options.get(letter) ?? '').split(',').filter((name) => name !== '')

const MICROS_PER_DAY = 86_400_000_000
const VIRTUAL_EPOCH_DAY = VIRTUAL_EPOCH_SECONDS / 86_400

/** Returns a user's password hash and the date of its last change, in days since 1970. */
function readPassword({ system }: Call, name: string): readonly [passwordHash: string, day: number] {
  const [, passwordHash = '*', day = VIRTUAL_EPOCH_DAY] =
    readColonSeparatedRows(system.files, SHADOW_PATH).find(([login]) => login === name) ?? []
  return [passwordHash, Number(day)]
}

function writePassword({ system }: Call, name: string, passwordHash: string): void {
  const { files, now } = system
  const existingRows =
    files.find(SHADOW_PATH) === undefined
      ? ['root:*:20000:0:99999:7:::'.split(':')]
      : readColonSeparatedRows(files, SHADOW_PATH)
  const day = VIRTUAL_EPOCH_DAY + Math.floor(now / MICROS_PER_DAY)
  const rows = [
    ...existingRows.filter(([login]) => login !== name),
    [name, passwordHash, String(day), '0', '99999', '7', '', '', ''],
  ]
  files.write(SHADOW_PATH, rows.map((row) => `${row.join(':')}\n`).join(''), { mode: 0o640 })
}

/** Returns the password hash without the leading `!` that marks it as locked. */
const readUnlockedPassword = (call: Call, name: string): string =>
  readPassword(call, name)[0].replace(/^!/, '')

function addUser(call: Call, args: readonly string[]): number {
  const options = parseOptions(args, 'md:s:g:G:u:c:rMNUk:e:f:p:ob:K:D', LONG_OPTIONS)
  const [name] = options.operands
  if (name === undefined || options.error !== '') {
    call.err += 'Usage: useradd [options] LOGIN\n       useradd -D\n       useradd -D [options]\n'
    return EXIT_CODE.usage
  }
  const { files } = call.system
  const [users, groups] = [readUsers(files), readGroups(files)]
  if (!/^[a-z_][\w-]*\$?$/i.test(name))
    return call.fail(`invalid user name '${name}': use --badname to ignore`, EXIT_CODE.badArgument)
  if (users.some((account) => account.name === name))
    return call.fail(`user '${name}' already exists`, EXIT_CODE.nameInUse)
  const missingGroup = [...getListOption(options, 'g'), ...getListOption(options, 'G')].find(
    (nameOrId) => findGroup(groups, nameOrId) === undefined,
  )
  if (missingGroup !== undefined)
    return call.fail(`group '${missingGroup}' does not exist`, EXIT_CODE.notFound)
  const isSystem = options.has('r')
  const uid = options.has('u')
    ? Number(options.get('u'))
    : findFreeId(
        users.map((account) => account.uid),
        isSystem,
      )
  if (!Number.isInteger(uid)) return call.fail(`invalid user ID '${options.get('u')}'`, EXIT_CODE.badArgument)
  if (!options.has('o') && users.some((account) => account.uid === uid))
    return call.fail(`UID ${uid} is not unique`, EXIT_CODE.idInUse)
  const primaryGroup = options.has('g') ? findGroup(groups, options.get('g') ?? '') : undefined
  const createsUserGroup = primaryGroup === undefined && !options.has('N')
  if (createsUserGroup && groups.some((groupEntry) => groupEntry.name === name))
    return call.fail(
      `group ${name} exists - if you want to add this user to that group, use -g.`,
      EXIT_CODE.nameInUse,
    )
  const userGroupId = groups.some(({ gid }) => gid === uid)
    ? findFreeId(
        groups.map(({ gid }) => gid),
        isSystem,
      )
    : uid
  const gid = primaryGroup?.gid ?? (options.has('N') ? USERS_GID : userGroupId)
  const newGroups: readonly Group[] = createsUserGroup ? [{ name, gid, members: [] }] : []
  const home = options.get('d') ?? `${options.get('b') ?? '/home'}/${name}`
  const user = { name, uid, gid, comment: options.get('c') ?? '', home, shell: options.get('s') ?? '/bin/sh' }
  writeAccounts(
    call,
    [...users, user],
    updateMemberships([...groups, ...newGroups], name, matchesAnyGroup(getListOption(options, 'G'))),
  )
  writePassword(call, name, options.get('p') ?? '!')
  if (options.has('m')) makeHome(call, user)
  return 0
}

function makeHome(call: Call, { home, uid, gid }: User): void {
  const { files } = call.system
  mkdirAll(files, home)
  const entry = files.find(home)
  if (entry?.kind === 'directory') files.replace(home, { ...entry, uid, gid, mode: 0o750 })
}

/**
 * Debian's wrapper around `useradd`, which also creates a home directory. The password prompt is not modeled.
 */
const adduser: Program = (call) => {
  const options = parseOptions(
    call.args,
    'q',
    {
      'disabled-password': 'p',
      'disabled-login': 'p',
      gecos: 'c',
      comment: 'c',
      home: 'd',
      shell: 's',
      uid: 'u',
      gid: 'g',
      ingroup: 'G',
      system: 'r',
      group: 'y',
      quiet: 'q',
      'no-create-home': 'M',
      'allow-bad-names': 'n',
      'force-badname': 'n',
    },
    'pc:d:s:u:g:G:ryMn',
  )
  const [name = '', group] = options.operands
  if (group !== undefined) return changeGroupMembers(call, ['-a', name, group])
  const forwardedArgs = ['c', 'd', 'u'].flatMap((letter) =>
    options.has(letter) ? [`-${letter}`, options.get(letter) ?? ''] : [],
  )
  const primaryGroup = options.get('G') ?? options.get('g')
  const useraddArgs = [
    ...forwardedArgs,
    ...(primaryGroup === undefined ? [] : ['-g', primaryGroup]),
    ...(options.has('r') ? ['-r'] : []),
    ...(options.has('M') ? [] : ['-m']),
    '-s',
    options.get('s') ?? (options.has('r') ? '/usr/sbin/nologin' : '/bin/bash'),
    name,
  ]
  if (readUsers(call.system.files).some((account) => account.name === name)) {
    call.err += `fatal: The user \`${name}' already exists.\n`
    return 1
  }
  if (!options.has('q')) call.out += `info: Adding user \`${name}' ...\n`
  return addUser(call, useraddArgs)
}

const usermod: Program = (call) => {
  const options = parseOptions(call.args, 'aG:g:s:d:mc:u:l:LUe:f:p:or', { ...LONG_OPTIONS, remove: 'r' })
  const name = options.operands.at(-1) ?? ''
  const { files } = call.system
  const [users, groups] = [readUsers(files), readGroups(files)]
  const user = users.find((account) => account.name === name)
  if (user === undefined) return call.fail(`user '${name}' does not exist`, EXIT_CODE.notFound)
  const missingGroup = [...getListOption(options, 'g'), ...getListOption(options, 'G')].find(
    (nameOrId) => findGroup(groups, nameOrId) === undefined,
  )
  if (missingGroup !== undefined)
    return call.fail(`group '${missingGroup}' does not exist`, EXIT_CODE.notFound)
  const updatedUser: User = {
    name: options.get('l') ?? name,
    uid: options.has('u') ? Number(options.get('u')) : user.uid,
    gid: findGroup(groups, options.get('g') ?? '')?.gid ?? user.gid,
    comment: options.get('c') ?? user.comment,
    home: options.get('d') ?? user.home,
    shell: options.get('s') ?? user.shell,
  }
  const isListedGroup = matchesAnyGroup(getListOption(options, 'G'))
  const shouldBeMember = (group: Group): boolean => {
    const wasMember = group.members.includes(name)
    if (options.has('r')) return wasMember && !isListedGroup(group)
    const keepsOtherGroups = options.has('a') || !options.has('G')
    return isListedGroup(group) || (wasMember && keepsOtherGroups)
  }
  writeAccounts(
    call,
    users.map((account) => (account === user ? updatedUser : account)),
    updateMemberships(groups, name, shouldBeMember),
  )
  if (options.has('m') && options.has('d')) makeHome(call, updatedUser)
  if (options.has('L') || options.has('U'))
    writePassword(call, name, `${options.has('L') ? '!' : ''}${readUnlockedPassword(call, name)}`)
  return 0
}

const userdel: Program = (call) => {
  const options = parseOptions(call.args, 'rf', { remove: 'r', force: 'f', 'remove-home': 'r' })
  const [name = '', group] = options.operands
  if (call.name === 'deluser' && group !== undefined) return changeGroupMembers(call, ['-d', name, group])
  const { files } = call.system
  const [users, groups] = [readUsers(files), readGroups(files)]
  const user = users.find((account) => account.name === name)
  if (user === undefined) return call.fail(`user '${name}' does not exist`, EXIT_CODE.notFound)
  const otherUsers = users.filter((account) => account !== user)
  const isUserPrivateGroup = (groupEntry: Group): boolean =>
    groupEntry.name === name && !otherUsers.some(({ gid }) => gid === groupEntry.gid)
  writeAccounts(
    call,
    otherUsers,
    updateMemberships(groups, name, () => false).filter((groupEntry) => !isUserPrivateGroup(groupEntry)),
  )
  if (options.has('r')) {
    call.err += `${call.name}: ${name} mail spool (/var/mail/${name}) not found\n`
    if (files.find(user.home) !== undefined) files.remove(user.home)
  }
  return 0
}

const groupadd: Program = (call) => {
  const options = parseOptions(call.args, 'g:fro', { gid: 'g', force: 'f', system: 'r', 'non-unique': 'o' })
  const [name = ''] = options.operands
  const { files } = call.system
  const groups = readGroups(files)
  if (groups.some((groupEntry) => groupEntry.name === name))
    return options.has('f') ? 0 : call.fail(`group '${name}' already exists`, EXIT_CODE.nameInUse)
  const gid = options.has('g')
    ? Number(options.get('g'))
    : findFreeId(
        groups.map((groupEntry) => groupEntry.gid),
        options.has('r'),
      )
  if (!options.has('o') && groups.some((groupEntry) => groupEntry.gid === gid))
    return call.fail(`GID '${gid}' already exists`, EXIT_CODE.idInUse)
  writeAccounts(call, readUsers(files), [...groups, { name, gid, members: [] }])
  return 0
}

const groupdel: Program = (call) => {
  const [name = ''] = parseOptions(call.args, 'f').operands
  const { files } = call.system
  const [users, groups] = [readUsers(files), readGroups(files)]
  const group = groups.find((groupEntry) => groupEntry.name === name)
  if (group === undefined) return call.fail(`group '${name}' does not exist`, EXIT_CODE.notFound)
  const owner = users.find(({ gid }) => gid === group.gid)
  if (owner !== undefined)
    return call.fail(`cannot remove the primary group of user '${owner.name}'`, EXIT_CODE.groupInUse)
  writeAccounts(
    call,
    users,
    groups.filter((groupEntry) => groupEntry !== group),
  )
  return 0
}

function changeGroupMembers(call: Call, args: readonly string[]): number {
  const options = parseOptions(args, 'a:d:M:rR', { add: 'a', delete: 'd', members: 'M' })
  const [groupName = ''] = options.operands
  const { files } = call.system
  const [users, groups] = [readUsers(files), readGroups(files)]
  const group = groups.find((groupEntry) => groupEntry.name === groupName)
  if (group === undefined)
    return call.fail(`group '${groupName}' does not exist in ${GROUPS_PATH}`, EXIT_CODE.badArgument)
  const userName = options.get('a') ?? options.get('d')
  if (userName !== undefined && !users.some((account) => account.name === userName))
    return call.fail(`user '${userName}' does not exist`, EXIT_CODE.badArgument)
  if (options.has('d') && !group.members.includes(userName ?? ''))
    return call.fail(`user '${userName}' is not a member of '${groupName}'`, EXIT_CODE.badArgument)
  const otherMembers = group.members.filter((member) => member !== userName)
  let members: readonly string[] = otherMembers
  if (options.has('M')) members = getListOption(options, 'M')
  else if (options.has('a')) members = [...otherMembers, userName ?? '']
  writeAccounts(
    call,
    users,
    groups.map((groupEntry) => (groupEntry === group ? { ...groupEntry, members } : groupEntry)),
  )
  if (options.has('a')) call.out = `Adding user ${userName} to group ${groupName}\n`
  if (options.has('d')) call.out = `Removing user ${userName} from group ${groupName}\n`
  return 0
}

/**
 * Generates a random string that looks like a password hash. Password login isn't simulated, so it is never
 * verified.
 */
const generateFakePasswordHash = (call: Call): string => {
  const randomBytes = (length: number): number[] =>
    Array.from({ length }, () => Math.floor(call.system.random() * 256))
  const randomText = (length: number): string =>
    encodeBytes(randomBytes(length)).replaceAll('+', '.').replaceAll('=', '')
  return `$y$j9T$${randomText(16)}$${randomText(32)}`
}

const chpasswd: Program = (call) => {
  const users = readUsers(call.system.files)
  for (const [index, line] of call.stdin.split('\n').entries()) {
    const [name = ''] = line.split(':')
    if (line === '') continue
    if (!users.some((account) => account.name === name))
      return call.fail(
        `(user ${name}) pam_chauthtok() failed, error:\nAuthentication token manipulation error\nchpasswd: (line ${index + 1}, user ${name}) password not changed`,
      )
    writePassword(call, name, generateFakePasswordHash(call))
  }
  return 0
}

const passwd: Program = (call) => {
  const options = parseOptions(call.args, 'ludeSan:x:', {
    lock: 'l',
    unlock: 'u',
    delete: 'd',
    expire: 'e',
    status: 'S',
  })
  const name = options.operands[0] ?? call.system.user.name ?? ''
  if (!readUsers(call.system.files).some((account) => account.name === name))
    return call.fail(`user '${name}' does not exist`)
  if (options.has('S')) {
    const [passwordHash, day] = readPassword(call, name)
    // `NP` means no password, `L` a locked password, and `P` a usable password.
    const state = passwordHash === '' ? 'NP' : /^[!*]/.test(passwordHash) ? 'L' : 'P'
    const lastChangeDate = formatTime((day - VIRTUAL_EPOCH_DAY) * MICROS_PER_DAY).slice(0, 10)
    call.out = `${name} ${state} ${lastChangeDate} 0 99999 7 -1\n`
    return 0
  }
  const skipsPasswordPrompt = ['l', 'u', 'd', 'e'].some((letter) => options.has(letter))
  if (!skipsPasswordPrompt && call.stdin.trim() === '') {
    call.err +=
      'New password: \npasswd: Authentication token manipulation error\npasswd: password unchanged\n'
    return EXIT_CODE.passwordUnchanged
  }
  const updatedHash = options.has('d')
    ? ''
    : `${options.has('l') ? '!' : ''}${readUnlockedPassword(call, name)}`
  writePassword(call, name, skipsPasswordPrompt ? updatedHash : generateFakePasswordHash(call))
  call.out = skipsPasswordPrompt ? 'passwd: password changed.\n' : 'passwd: password updated successfully\n'
  return 0
}

/** Looks up entries in a system database, as in `getent passwd ann` or `getent group`. */
const getent: Program = (call) => {
  const [database = '', ...keys] = call.args
  const path = { passwd: USERS_PATH, group: GROUPS_PATH, shadow: SHADOW_PATH, hosts: '/etc/hosts' }[database]
  if (path === undefined)
    return call.fail(
      `Unknown database: ${database}\nTry \`getent --help' or \`getent --usage' for more information.`,
    )
  const entry = call.system.files.find(path)
  const lines =
    entry?.kind === 'file'
      ? entry.text.split('\n').filter((line) => line !== '' && !line.startsWith('#'))
      : []
  if (keys.length === 0) {
    call.out = lines.map((line) => `${line}\n`).join('')
    return 0
  }
  for (const key of keys) {
    const matchingLine = lines.find((line) => {
      if (database === 'hosts') return line.split(/\s+/).includes(key)
      const [name, , id] = line.split(':')
      return name === key || id === key
    })
    if (matchingLine === undefined) return 2
    const [address = '', ...names] = matchingLine.split(/\s+/)
    call.out += database === 'hosts' ? `${address.padEnd(15)} ${names.join(' ')}\n` : `${matchingLine}\n`
  }
  return 0
}

/**
 * The real `newgrp` starts a shell with another primary group. In a script, that shell has no input and exits
 * immediately, so this only checks that the group exists.
 */
const newgrp: Program = (call) => {
  const [name = ''] = call.args
  if (name === '' || findGroup(readGroups(call.system.files), name) !== undefined) return 0
  return call.fail(`group '${name}' does not exist`)
}

export const ACCOUNT_PROGRAMS: Readonly<Record<string, Program>> = {
  useradd: (call) => addUser(call, call.args),
  gpasswd: (call) => changeGroupMembers(call, call.args),
  adduser,
  usermod,
  userdel,
  deluser: userdel,
  newgrp,
  groupadd,
  addgroup: groupadd,
  groupdel,
  delgroup: groupdel,
  passwd,
  chpasswd,
  getent,
}
