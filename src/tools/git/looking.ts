// Commands that show something: `status`, `log`, `show`, `diff`, `branch`, `tag` and their like.

import type { Micros } from '../../kernel/micros.ts'
import { VIRTUAL_EPOCH_SECONDS } from '../../linux/encodings/time.ts'
import { joinPath } from '../../linux/files/files.ts'
import { strftime } from '../../linux/shell/programs/dates/strftime.ts'
import { changesOf, many, patchText, statistics, withRenames } from './changes.ts'
import type { Commit, Repository } from './repository.ts'
import { Fatal, subjectOf } from './repository.ts'
import { changedNow } from './saving.ts'
import type { Command } from './session.ts'
import { read } from './session.ts'
import { LETTERS, longStatus, shortStatus } from './status.ts'

export const status: Command = ({ repository, call }, args) => {
  const options = read(args, 'sbpu', {
    short: 's',
    porcelain: 's',
    branch: 'b',
    long: 'l',
    'untracked-files': 'u',
  })
  call.out += options.has('s') ? shortStatus(repository, options.has('b')) : longStatus(repository)
  return 0
}

const dateOf = ({ at }: Commit): string => `${strftime('%a %b %-d %H:%M:%S %Y', at)} +0000`

/** The references that point to a commit: `(HEAD -> main, tag: v1)`. */
function decoration(repository: Repository, id: string): string {
  const { branch, head } = repository
  const at = (part: string): readonly string[] =>
    repository.names(part).filter((name) => repository.read(part + name)?.trim() === id)
  const branches = at('refs/heads/').filter((name) => name !== branch)
  const own = head !== id ? [] : [branch === undefined ? 'HEAD' : `HEAD -> ${branch}`]
  const all = [...own, ...at('refs/tags/').map((name) => `tag: ${name}`), ...at('refs/remotes/'), ...branches]
  return all.length === 0 ? '' : ` (${all.join(', ')})`
}

const indented = (message: string): string =>
  message
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => `    ${line}\n`)
    .join('')

/** `5 minutes ago`, with the limits that git has between its units. */
function agoText(micros: number): string {
  const minute = 60_000_000
  const [count, unit] =
    micros < 90_000_000
      ? [Math.floor(micros / 1_000_000), 'second']
      : micros < 90 * minute
        ? [Math.round(micros / minute), 'minute']
        : micros < 36 * 60 * minute
          ? [Math.round(micros / minute / 60), 'hour']
          : [Math.round(micros / minute / 60 / 24), 'day']
  return `${many(count, unit)} ago`
}

function formatted(repository: Repository, format: string, commit: Commit, now: Micros): string {
  const [, name = '', email = ''] = /^(.*) <(.*)>$/.exec(commit.author) ?? []
  const subject = subjectOf(commit.message)
  const names = decoration(repository, commit.id)
  const ago = agoText(now - commit.at)
  const values: Readonly<Record<string, string>> = {
    ...{
      H: commit.id,
      h: commit.id.slice(0, 7),
      T: commit.tree,
      P: commit.parents.join(' '),
      n: '\n',
      '%': '%',
    },
    ...{ s: subject, b: commit.message.split('\n\n').slice(1).join('\n\n'), B: commit.message },
    ...{ an: name, ae: email, cn: name, ce: email, ad: dateOf(commit), cd: dateOf(commit) },
    ...{ ar: ago, cr: ago, d: names, D: names.slice(2, -1) },
    at: String(Math.floor(commit.at / 1_000_000) + VIRTUAL_EPOCH_SECONDS),
    ai: strftime('%Y-%m-%d %H:%M:%S +0000', commit.at),
  }
  return format.replace(/%(C\w+|C\([^)]*\)|[a-zA-Z%]{2}|[a-zA-Z%])/g, (all, key: string) => {
    if (key.startsWith('C')) return ''
    if (Object.hasOwn(values, key)) return values[key] ?? ''
    const first = key.charAt(0)
    return Object.hasOwn(values, first) ? (values[first] ?? '') + key.slice(1) : all
  })
}

function headOf(repository: Repository, commit: Commit): string {
  const merge =
    commit.parents.length > 1 ? `Merge: ${commit.parents.map((id) => id.slice(0, 7)).join(' ')}\n` : ''
  return `commit ${commit.id}${decoration(repository, commit.id)}\n${merge}Author: ${commit.author}\nDate:   ${dateOf(commit)}\n\n${indented(commit.message)}`
}

const changesIn = (repository: Repository, { id, parents }: Commit) =>
  withRenames(changesOf(repository.treeAt(parents[0]), repository.treeAt(id)))

export const log: Command = (session, args) => {
  const { repository, call } = session
  const count = args.find((word) => /^-\d+$/.test(word))
  const options = read(
    args.filter((word) => word !== count),
    'n:pogaF:sSrd:G:A:',
    {
      ...{
        oneline: 'o',
        graph: 'g',
        all: 'a',
        format: 'F',
        pretty: 'F',
        stat: 's',
        patch: 'p',
        reverse: 'r',
      },
      ...{
        'max-count': 'n',
        decorate: 'D',
        'no-decorate': 'N',
        'abbrev-commit': 'b',
        grep: 'G',
        author: 'A',
      },
      ...{ date: 'd', 'name-only': 'O', 'no-merges': 'M', follow: 'f', 'no-pager': 'P' },
    },
  )
  const end = args.indexOf('--')
  const paths =
    end < 0
      ? options.rest.filter((one) => repository.find(one.replace(/\.\..*/, '')) === undefined)
      : args.slice(end + 1)
  const places = options.rest.filter((one) => !paths.includes(one))
  const { head, branch = '' } = repository
  if (head === undefined) throw new Fatal(`your current branch '${branch}' does not have any commits yet`)
  const [range = ''] = places
  const [, from, to] = /^(.*?)\.\.(.*)$/.exec(range) ?? []
  const starts = options.has('a')
    ? ['refs/heads/', 'refs/remotes/', 'refs/tags/'].flatMap((part) =>
        repository.names(part).map((name) => repository.must(name)),
      )
    : [repository.must(to === undefined ? range || 'HEAD' : to || 'HEAD')]
  const left = new Set(
    from === undefined ? [] : repository.history([repository.must(from || 'HEAD')]).map(({ id }) => id),
  )
  const chosen = session.chosen(paths, new Map([...repository.index, ...repository.treeAt(head)]), false)
  const commits = repository
    .history(starts)
    .filter(({ id }) => !left.has(id))
    .filter(
      (one) => paths.length === 0 || changesIn(repository, one).some(({ path }) => chosen.includes(path)),
    )
    .filter(({ message }) => message.includes(options.get('G') ?? ''))
    .filter(({ author }) => author.includes(options.get('A') ?? ''))
    .filter(({ parents }) => !options.has('M') || parents.length < 2)
    .slice(0, Number(count?.slice(1) ?? options.get('n') ?? Number.POSITIVE_INFINITY))
  const given = options.get('F')
  const isShort = options.has('o') || given === 'oneline'
  const format = given === undefined || given === 'oneline' ? undefined : given.replace(/^t?format:/, '')
  const mark = options.has('g') ? '* ' : ''
  const texts = (options.has('r') ? commits.toReversed() : commits).map((one) => {
    const names = options.has('N') ? '' : decoration(repository, one.id)
    const text = isShort
      ? `${mark}${one.id.slice(0, 7)}${names} ${subjectOf(one.message)}\n`
      : format === undefined
        ? mark + headOf(repository, one)
        : `${mark}${formatted(repository, format, one, call.system.now)}\n`
    const changes = changesIn(repository, one)
    if (options.has('s')) return `${text}${isShort ? '' : '\n'}${statistics(repository, changes)}`
    if (options.has('O'))
      return `${text}${isShort ? '' : '\n'}${changes.map(({ path }) => `${path}\n`).join('')}`
    return options.has('p')
      ? `${text}\n${changes.map((change) => patchText(repository, change)).join('')}`
      : text
  })
  call.out += texts.join(isShort || format !== undefined ? '' : '\n')
  return 0
}

export const show: Command = ({ repository, call }, args) => {
  const options = read(args, 'sqpF:', {
    stat: 's',
    'name-only': 'O',
    'no-patch': 'q',
    oneline: 'o',
    format: 'F',
    pretty: 'F',
  })
  for (const written of options.rest.length === 0 ? ['HEAD'] : options.rest) {
    const [, place, path = ''] = /^([^:]*):(.+)$/.exec(written) ?? []
    if (place !== undefined) {
      const blob = (place === '' ? repository.index : repository.treeAt(repository.must(place))).get(
        path.replace(/^\.\//, ''),
      )
      if (blob === undefined) throw new Fatal(`path '${path}' does not exist in '${place}'`)
      call.out += repository.textOf(blob)
      continue
    }
    const commit = repository.commit(repository.must(written))
    const changes = changesIn(repository, commit)
    const format = options.get('F')?.replace(/^t?format:/, '')
    call.out +=
      format === undefined
        ? headOf(repository, commit)
        : `${formatted(repository, format, commit, call.system.now)}\n`
    if (options.has('s')) call.out += `\n${statistics(repository, changes)}`
    else if (options.has('O')) call.out += `\n${changes.map(({ path: one }) => `${one}\n`).join('')}`
    else if (!options.has('q'))
      call.out += `\n${changes.map((change) => patchText(repository, change)).join('')}`
  }
  return 0
}

export const diff: Command = (session, args) => {
  const { repository, call } = session
  const options = read(args, 'SOsqxpI:', {
    'diff-filter': 'I',
    ...{
      cached: 'S',
      staged: 'S',
      'name-only': 'O',
      stat: 's',
      quiet: 'q',
      'exit-code': 'x',
      'name-status': 'T',
    },
    ...{ 'no-color': 'p', color: 'p' },
  })
  const places = options.rest
    .flatMap((one) => one.split(/\.{2,3}/))
    .filter((one) => repository.find(one) !== undefined)
  const paths = options.rest.filter((one) => !one.includes('..') && repository.find(one) === undefined)
  const now = new Map([...changedNow(repository)].filter(([, { id }]) => id !== ''))
  const trees = places.map((one) => repository.treeAt(repository.must(one)))
  const [from, to] = options.has('S')
    ? [trees[0] ?? repository.treeAt(repository.head), repository.index]
    : [trees[0] ?? repository.index, trees[1] ?? now]
  const chosen = paths.length === 0 ? null : session.chosen(paths, new Map([...from, ...to]))
  const changes = changesOf(from, to).filter(({ path }) => chosen === null || chosen.includes(path))
  if (options.has('O')) call.out += changes.map(({ path }) => `${path}\n`).join('')
  else if (options.has('T'))
    call.out += changes.map(({ path, kind }) => `${LETTERS[kind]}\t${path}\n`).join('')
  else if (options.has('s')) call.out += statistics(repository, changes)
  else if (!options.has('q')) call.out += changes.map((change) => patchText(repository, change)).join('')
  return (options.has('q') || options.has('x')) && changes.length > 0 ? 1 : 0
}

export const branch: Command = ({ repository, call }, args) => {
  const options = read(args, 'arvdDmMf', {
    ...{
      all: 'a',
      remotes: 'r',
      delete: 'd',
      move: 'm',
      'show-current': 'c',
      list: 'l',
      force: 'f',
      verbose: 'v',
    },
  })
  const { branch: current, head } = repository
  const [name, place = 'HEAD'] = options.rest
  if (options.has('c')) call.out += current === undefined ? '' : `${current}\n`
  else if (options.has('d') || options.has('D'))
    for (const one of options.rest) {
      const id = repository.read(`refs/heads/${one}`)?.trim()
      if (id === undefined) throw new Fatal(`branch '${one}' not found.`, 1)
      if (one === current)
        throw new Fatal(`cannot delete branch '${one}' used by worktree at '${repository.top}'`, 1)
      const isMerged = head !== undefined && repository.history([head]).some((commit) => commit.id === id)
      if (!isMerged && !options.has('D')) {
        call.err += `error: the branch '${one}' is not fully merged\nhint: If you are sure you want to delete it, run 'git branch -D ${one}'\n`
        return 1
      }
      repository.forget(`refs/heads/${one}`)
      call.out += `Deleted branch ${one} (was ${id.slice(0, 7)}).\n`
    }
  else if (options.has('m') || options.has('M')) {
    const [old = '', next = ''] = options.rest.length > 1 ? options.rest : [current ?? '', name ?? '']
    const id = repository.read(`refs/heads/${old}`)
    if (id !== undefined) repository.write(`refs/heads/${next}`, id)
    repository.forget(`refs/heads/${old}`)
    if (old === current) repository.write('HEAD', `ref: refs/heads/${next}\n`)
  } else if (name !== undefined && !options.has('l')) {
    if (repository.read(`refs/heads/${name}`) !== undefined && !options.has('f'))
      throw new Fatal(`a branch named '${name}' already exists`)
    repository.write(`refs/heads/${name}`, `${repository.must(place)}\n`)
  } else {
    const own = options.has('r') ? [] : repository.names('refs/heads/')
    const remote = options.has('r') || options.has('a') ? repository.names('refs/remotes/') : []
    const more = (id: string): string =>
      options.has('v') ? ` ${id.slice(0, 7)} ${subjectOf(repository.commit(id).message)}` : ''
    if (current === undefined && head !== undefined) call.out += `* (HEAD detached at ${head.slice(0, 7)})\n`
    for (const one of own) call.out += `${one === current ? '* ' : '  '}${one}${more(repository.must(one))}\n`
    for (const one of remote)
      call.out += `  ${options.has('a') ? 'remotes/' : ''}${one}${one.endsWith('/HEAD') ? ` -> ${(repository.read(`refs/remotes/${one}`) ?? '').trim().replace(/^ref: refs\/remotes\//, '')}` : ''}\n`
  }
  return 0
}

export const tag: Command = ({ repository, call }, args) => {
  const options = read(args, 'am:dln', { annotate: 'a', message: 'm', delete: 'd', list: 'l' })
  const [name, place = 'HEAD'] = options.rest
  if (options.has('d'))
    for (const one of options.rest) {
      const id = repository.read(`refs/tags/${one}`)?.trim()
      if (id === undefined) throw new Fatal(`tag '${one}' not found.`, 1)
      repository.forget(`refs/tags/${one}`)
      call.out += `Deleted tag '${one}' (was ${id.slice(0, 7)})\n`
    }
  else if (name === undefined || options.has('l'))
    call.out += repository
      .names('refs/tags/')
      .map((one) => `${one}\n`)
      .join('')
  else {
    if (repository.read(`refs/tags/${name}`) !== undefined) throw new Fatal(`tag '${name}' already exists`)
    repository.write(`refs/tags/${name}`, `${repository.must(place)}\n`)
  }
  return 0
}

export const revParse: Command = (session, args) => {
  const { repository, call } = session
  const options = read(args, 'q', {
    ...{ short: 's', verify: 'v', quiet: 'q', 'abbrev-ref': 'a', 'show-toplevel': 't', 'git-dir': 'g' },
    ...{ 'is-inside-work-tree': 'i', 'is-bare-repository': 'b' },
  })
  if (options.has('t')) call.out += `${repository.top}\n`
  if (options.has('g'))
    call.out += `${repository.place === joinPath(session.directory, '.git') ? '.git' : repository.place}\n`
  if (options.has('i')) call.out += 'true\n'
  if (options.has('b')) call.out += `${repository.top === repository.place}\n`
  for (const one of options.rest) {
    const id = repository.find(one)
    if (id === undefined && options.has('q')) return 1
    if (id === undefined && options.has('v')) throw new Fatal('Needed a single revision')
    if (options.has('a')) call.out += `${one === 'HEAD' ? (repository.branch ?? 'HEAD') : one}\n`
    else call.out += `${(id ?? repository.must(one)).slice(0, options.has('s') ? 7 : undefined)}\n`
  }
  return 0
}

export const listFiles: Command = (session, args) => {
  const { repository, call } = session
  const options = read(args, 'cmodsz', {
    others: 'o',
    cached: 'c',
    modified: 'm',
    deleted: 'd',
    'error-unmatch': 'e',
    'exclude-standard': 'x',
  })
  const { index, present } = repository
  const tree = options.has('o') ? new Map([...present].filter(([path]) => !index.has(path))) : index
  if (options.has('e') && options.rest.some((one) => session.chosen([one], tree, false).length === 0)) {
    call.err += `error: pathspec '${options.rest[0]}' did not match any file(s) known to git\nDid you forget to 'git add'?\n`
    return 1
  }
  const chosen = options.rest.length === 0 ? [...tree.keys()] : session.chosen(options.rest, tree, false)
  call.out += chosen.map((path) => `${path}\n`).join('')
  return 0
}

export const checkIgnore: Command = (session, args) => {
  const options = read(args, 'qvn', { quiet: 'q', verbose: 'v' })
  const found = options.rest.filter((one) => session.repository.ignores(session.path(one)))
  if (!options.has('q')) session.call.out += found.map((path) => `${path}\n`).join('')
  return found.length > 0 ? 0 : 1
}

export const symbolicRef: Command = ({ repository, call }, args) => {
  const options = read(args, 'q', { short: 's', quiet: 'q' })
  const [, to] = options.rest
  if (to !== undefined) repository.write('HEAD', `ref: ${to}\n`)
  else if (repository.branch === undefined) {
    if (options.has('q')) return 1
    throw new Fatal('ref HEAD is not a symbolic ref')
  } else call.out += `${options.has('s') ? '' : 'refs/heads/'}${repository.branch}\n`
  return 0
}

export const reflog: Command = ({ repository, call }) => {
  const lines = (repository.read('logs/HEAD') ?? '').trim().split('\n').toReversed()
  call.out += lines.map((line, at) => `${line.slice(41, 48)} HEAD@{${at}}: ${line.slice(82)}\n`).join('')
  return 0
}

export const catFile: Command = ({ repository, call }, args) => {
  const options = read(args, 'pte')
  const [name = ''] = options.rest
  const found = repository.object(repository.find(name) ?? name)
  if (found === undefined) throw new Fatal(`Not a valid object name ${name}`)
  if (!options.has('e')) call.out += options.has('t') ? `${found.kind}\n` : found.text
  return 0
}

export const config: Command = (session, args) => {
  const options = read(args, 'gluGA', {
    ...{
      global: 'g',
      system: 'g',
      local: 'L',
      list: 'l',
      unset: 'u',
      get: 'G',
      add: 'A',
      'get-all': 'G',
      'replace-all': 'A',
    },
  })
  const words = ['get', 'set', 'list', 'unset'].includes(options.rest[0] ?? '')
    ? options.rest.slice(1)
    : options.rest
  const [name = '', value] = words
  const { call } = session
  if (options.has('l') || options.rest[0] === 'list')
    call.out += session.settings.map(([key, one]) => `${key}=${one}\n`).join('')
  else if (options.has('u') || options.rest[0] === 'unset') session.set(name, undefined, options.has('g'))
  else if (value !== undefined) session.set(name, value, options.has('g'))
  else {
    const found = session.setting(name)
    if (found === undefined) return 1
    call.out += `${found}\n`
  }
  return 0
}
