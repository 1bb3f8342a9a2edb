// Commands that keep changes, or take them back: `add`, `commit`, `reset`, `restore`, `checkout`, `stash`.
import { joinPath, makePath } from '../../linux/files/files.ts'
import { changesOf, summary, withRenames } from './changes.ts'
import type { Blob, Tree } from './repository.ts'
import { Fatal, Repository, subjectOf, textOfTree } from './repository.ts'
import type { Command, Session } from './session.ts'
import { read } from './session.ts'
import { CONFLICTS, conflictsOf, longStatus, statusOf } from './status.ts'

export const init: Command = (session, args) => {
  const { call, directory } = session
  const options = read(args, 'qb:B', { bare: 'B', 'initial-branch': 'b', quiet: 'q' })
  const top = joinPath(directory, options.rest[0] ?? '.')
  const place = options.has('B') ? top : joinPath(top, '.git')
  const { files } = call.system
  const isThere = files.find(joinPath(place, 'HEAD')) !== undefined
  const repository = new Repository(files, top, place)
  for (const part of ['objects', 'refs/heads', 'refs/tags', 'info', 'hooks'])
    makePath(files, joinPath(place, part))
  if (!isThere) {
    repository.write(
      'HEAD',
      `ref: refs/heads/${options.get('b') ?? session.setting('init.defaultBranch') ?? 'master'}\n`,
    )
    repository.write(
      'config',
      `[core]\n\trepositoryformatversion = 0\n\tfilemode = true\n\tbare = ${options.has('B')}\n`,
    )
    repository.write(
      'description',
      "Unnamed repository; edit this file 'description' to name the repository.\n",
    )
  }
  if (!options.has('q'))
    call.out += `${isThere ? 'Reinitialized existing' : 'Initialized empty'} Git repository in ${place}/\n`
  return 0
}

export const add: Command = (session, args) => {
  const options = read(args, 'AufvnpN', { all: 'A', update: 'u', force: 'f', verbose: 'v', 'dry-run': 'n' })
  const { repository } = session
  const { index, present } = repository
  const isAll = options.has('A') || options.has('u')
  if (options.rest.length === 0 && !isAll) {
    session.call.err += "Nothing specified, nothing added.\nhint: Maybe you wanted to say 'git add .'?\n"
    return 0
  }
  const written = options.rest.length === 0 ? [repository.top] : options.rest
  const ignored = written.filter(
    (one) =>
      session.path(one) !== '' && repository.ignores(session.path(one)) && !index.has(session.path(one)),
  )
  if (ignored.length > 0 && !options.has('f')) {
    session.call.err += `The following paths are ignored by one of your .gitignore files:\n${ignored.map((path) => `${path}\n`).join('')}hint: Use -f if you really want to add them.\nhint: Turn this message off by running\nhint: "git config advice.addIgnoredFile false"\n`
    return 1
  }
  const forced = new Map(present)
  for (const one of ignored) {
    const entry = session.call.system.files.find(joinPath(session.directory, one))
    if (entry?.kind === 'file')
      forced.set(session.path(one), { mode: '100644', id: repository.store('blob', entry.text) })
  }
  const chosen = session.chosen(written, new Map([...index, ...forced]))
  const next = new Map(index)
  for (const path of chosen) {
    const blob = forced.get(path)
    if (blob === undefined) next.delete(path)
    else if (!options.has('u') || index.has(path)) next.set(path, blob)
  }
  repository.index = next
  repository.write(
    CONFLICTS,
    conflictsOf(repository)
      .filter((path) => !chosen.includes(path))
      .join('\n'),
  )
  return 0
}

export const remove: Command = (session, args) => {
  const options = read(args, 'rfcq', { cached: 'c', force: 'f', quiet: 'q' })
  const { repository } = session
  const next = new Map(repository.index)
  for (const path of session.chosen(options.rest, repository.index)) {
    next.delete(path)
    if (!options.has('c')) repository.removeFile(path)
    session.call.out += `rm '${path}'\n`
  }
  repository.index = next
  return 0
}

export const move: Command = (session, args) => {
  const [from = '', to = ''] = read(args, 'fkv').rest
  const { repository, call } = session
  const target = call.system.files.isDirectory(joinPath(session.directory, to))
    ? joinPath(to, from.replace(/^.*\//, ''))
    : to
  const [old, next] = [session.path(from), session.path(target)]
  const blob = repository.index.get(old)
  if (blob === undefined) throw new Fatal(`not under version control, source=${old}, destination=${next}`)
  const text = call.system.files.read(joinPath(repository.top, old))
  repository.removeFile(old)
  repository.writeFile(next, blob, text)
  const tree = new Map([...repository.index].filter(([path]) => path !== old))
  repository.index = tree.set(next, blob)
  return 0
}

/** Keeps a tree as a new commit. Returns its id. */
export function commitTree(
  session: Session,
  tree: Tree,
  parents: readonly string[],
  message: string,
  author = session.author,
): string {
  const { repository, call } = session
  const at = `${call.system.now} +0000`
  const head = [
    `tree ${repository.store('tree', textOfTree(tree))}`,
    ...parents.map((parent) => `parent ${parent}`),
    ...[`author ${author} ${at}`, `committer ${session.author} ${at}`],
  ]
  return repository.store('commit', `${head.join('\n')}\n\n${message.replace(/\n*$/, '\n')}`)
}

export const commit: Command = (session, args) => {
  const options = read(args, 'm:aqsvnF:KeEA:', {
    ...{
      message: 'm',
      all: 'a',
      quiet: 'q',
      signoff: 's',
      file: 'F',
      amend: 'K',
      'allow-empty': 'e',
      'no-edit': 'E',
    },
    ...{ 'no-verify': 'n', author: 'A', 'allow-empty-message': 'v' },
  })
  const { repository, call } = session
  const isAmended = options.has('K')
  if (conflictsOf(repository).length > 0 && !options.has('a')) {
    call.out += conflictsOf(repository)
      .map((path) => `U\t${path}\n`)
      .join('')
    call.err +=
      "error: Committing is not possible because you have unmerged files.\nhint: Fix them up in the work tree, and then use 'git add/rm <file>'\nhint: as appropriate to mark resolution and make a commit.\n"
    throw new Fatal('Exiting because of an unresolved conflict.')
  }
  if (options.has('a')) {
    const { present, index } = repository
    repository.index = new Map([...present].filter(([path]) => index.has(path)))
    repository.forget(CONFLICTS)
  }
  const { head, index, branch } = repository
  const merged = repository.read('MERGE_HEAD')?.trim()
  const before = head === undefined ? undefined : repository.commit(head)
  const parents = isAmended
    ? (before?.parents ?? [])
    : [...(head === undefined ? [] : [head]), ...(merged === undefined ? [] : [merged])]
  const changes = withRenames(changesOf(repository.treeAt(parents[0]), index))
  if (changes.length === 0 && merged === undefined && !options.has('e') && !isAmended) {
    call.out += longStatus(repository)
    return 1
  }
  const written = options.all('m').join('\n\n')
  const file = options.get('F')
  const message =
    written ||
    (file === undefined ? '' : file === '-' ? call.stdin : call.system.files.read(call.path(file))) ||
    (isAmended ? (before?.message ?? '') : (repository.read('MERGE_MSG') ?? ''))
  if (message.trim() === '') {
    call.err += 'Aborting commit due to empty commit message.\n'
    return 1
  }
  const id = commitTree(session, index, parents, message, options.get('A'))
  repository.moveHead(
    id,
    `commit${isAmended ? ' (amend)' : parents.length === 0 ? ' (initial)' : ''}: ${subjectOf(message)}`,
  )
  for (const name of ['MERGE_HEAD', 'MERGE_MSG', CONFLICTS]) repository.forget(name)
  if (options.has('q')) return 0
  const root = parents.length === 0 ? ' (root-commit)' : ''
  const modes = changes
    .filter(({ kind }) => kind !== 'modified')
    .map(({ kind, path, old, from, to }) =>
      old === undefined
        ? ` ${kind === 'deleted' ? 'delete' : 'create'} mode ${(to ?? from)?.mode} ${path}\n`
        : ` rename ${old} => ${path} (100%)\n`,
    )
  call.out += `[${branch ?? 'detached HEAD'}${root} ${id.slice(0, 7)}] ${subjectOf(message)}\n${changes.length === 0 ? '' : summary(repository, changes)}${modes.join('')}`
  return 0
}

export const reset: Command = (session, args) => {
  const options = read(args, 'qSMH', { soft: 'S', mixed: 'M', hard: 'H', quiet: 'q' })
  const { repository, call } = session
  const [first, ...others] = options.rest
  const isPlace = first !== undefined && repository.find(first) !== undefined
  const id = isPlace ? repository.must(first) : repository.head
  const paths = isPlace ? others : options.rest
  const tree = repository.treeAt(id)
  if (paths.length > 0) {
    const next = new Map(repository.index)
    for (const path of session.chosen(paths, new Map([...next, ...tree]))) {
      const blob = tree.get(path)
      if (blob === undefined) next.delete(path)
      else next.set(path, blob)
    }
    repository.index = next
    return 0
  }
  if (options.has('H')) repository.checkOut(new Map([...repository.index, ...changedNow(repository)]), tree)
  if (!options.has('S')) repository.index = tree
  for (const name of ['MERGE_HEAD', 'MERGE_MSG', CONFLICTS]) repository.forget(name)
  if (id !== undefined && isPlace) repository.moveHead(id, `reset: moving to ${first}`)
  if (options.has('H') && id !== undefined && !options.has('q'))
    call.out += `HEAD is now at ${id.slice(0, 7)} ${subjectOf(repository.commit(id).message)}\n`
  else if (!options.has('S') && !options.has('H') && !options.has('q')) {
    const { unstaged } = statusOf(repository)
    if (unstaged.length > 0)
      call.out += `Unstaged changes after reset:\n${unstaged.map(({ kind, path }) => `${kind === 'deleted' ? 'D' : 'M'}\t${path}\n`).join('')}`
  }
  return 0
}

/** The tracked files as they are on the disk. A removed file has an empty id, so `checkOut` writes it again. */
export const changedNow = (repository: Repository): Tree => {
  const { present, index } = repository
  const gone: readonly (readonly [string, Blob])[] = [...index.keys()]
    .filter((path) => !present.has(path))
    .map((path) => [path, { mode: '', id: '' }])
  return new Map([...[...present].filter(([path]) => index.has(path)), ...gone])
}

export const restore: Command = (session, args) => {
  const options = read(args, 'SWs:', { staged: 'S', worktree: 'W', source: 's' })
  const { repository } = session
  const source = options.get('s')
  const isStaged = options.has('S')
  const tree =
    source !== undefined
      ? repository.treeAt(repository.must(source))
      : isStaged
        ? repository.treeAt(repository.head)
        : repository.index
  const next = new Map(repository.index)
  for (const path of session.chosen(options.rest, new Map([...next, ...tree]))) {
    const blob = tree.get(path)
    if (isStaged && blob === undefined) next.delete(path)
    if (isStaged && blob !== undefined) next.set(path, blob)
    if (!isStaged || options.has('W'))
      if (blob === undefined) repository.removeFile(path)
      else repository.writeFile(path, blob)
  }
  repository.index = next
  return 0
}

/** Checks another commit out, and keeps the changes that are not committed. */
function goTo(session: Session, id: string | undefined, name: string, isBranch: boolean): void {
  const { repository } = session
  const [from, to] = [repository.treeAt(repository.head), repository.treeAt(id)]
  const { staged, unstaged } = statusOf(repository)
  const lost = [...staged, ...unstaged].filter(({ path }) => from.get(path)?.id !== to.get(path)?.id)
  if (lost.length > 0) {
    session.call.err += `error: Your local changes to the following files would be overwritten by checkout:\n${[...new Set(lost.map(({ path }) => `\t${path}\n`))].join('')}Please commit your changes or stash them before you switch branches.\nAborting\n`
    throw new Fatal('', 1)
  }
  repository.checkOut(from, to)
  const kept = new Map(repository.index)
  for (const path of new Set([...from.keys(), ...to.keys()])) {
    const blob = to.get(path)
    if (from.get(path)?.id === blob?.id) continue
    if (blob === undefined) kept.delete(path)
    else kept.set(path, blob)
  }
  repository.index = kept
  const old = repository.head ?? '0'.repeat(40)
  const before = repository.branch ?? old
  repository.write('HEAD', isBranch ? `ref: refs/heads/${name}\n` : `${id}\n`)
  repository.note(old, id ?? old, `checkout: moving from ${before} to ${name}`)
}

export const checkout: Command = (session, args) => {
  const end = args.indexOf('--')
  const options = read(end < 0 ? args : args.slice(0, end), 'b:B:c:C:qfdt', {
    ...{ create: 'c', 'force-create': 'C', detach: 'd', quiet: 'q', force: 'f', track: 't' },
  })
  const { repository, call } = session
  const created = options.get('b') ?? options.get('c') ?? options.get('B') ?? options.get('C')
  const isNew = options.has('b') || options.has('c')
  const [target = 'HEAD', ...others] = options.rest
  const say = (text: string): void => {
    if (!options.has('q')) call.err += text
  }
  if (created !== undefined) {
    if (isNew && repository.read(`refs/heads/${created}`) !== undefined)
      throw new Fatal(`a branch named '${created}' already exists`)
    const id = options.rest.length === 0 ? repository.head : repository.must(target)
    if (id !== undefined) repository.write(`refs/heads/${created}`, `${id}\n`)
    goTo(session, id, created, true)
    say(`Switched to a new branch '${created}'\n`)
    return 0
  }
  const paths = end < 0 ? others : args.slice(end + 1)
  const isBranch = repository.read(`refs/heads/${target}`) !== undefined
  if (
    paths.length > 0 ||
    (end < 0 &&
      options.rest.length > 0 &&
      repository.find(target) === undefined &&
      !isRemote(repository, target))
  ) {
    const known = new Map([...repository.index, ...repository.treeAt(repository.head)])
    const lost =
      paths.length > 0 ? [] : options.rest.filter((one) => session.chosen([one], known, false).length === 0)
    if (lost[0] !== undefined)
      throw new Fatal(`pathspec '${lost[0]}' did not match any file(s) known to git`, 1)
    const isFromCommit = options.rest.length > 0 && paths.length > 0
    return restore(session, [
      ...(isFromCommit ? ['-s', target, '-S', '-W'] : []),
      ...(paths.length > 0 ? paths : options.rest),
    ])
  }
  const remote = isRemote(repository, target)
  if (!isBranch && remote) {
    const id = repository.must(`origin/${target}`)
    repository.write(`refs/heads/${target}`, `${id}\n`)
    goTo(session, id, target, true)
    call.out += `branch '${target}' set up to track 'origin/${target}'.\n`
    say(`Switched to a new branch '${target}'\n`)
    return 0
  }
  if (isBranch && !options.has('d')) {
    if (repository.branch === target) say(`Already on '${target}'\n`)
    else {
      goTo(session, repository.must(target), target, true)
      say(`Switched to branch '${target}'\n`)
    }
    return 0
  }
  const id = repository.must(target)
  goTo(session, id, id, false)
  say(`HEAD is now at ${id.slice(0, 7)} ${subjectOf(repository.commit(id).message)}\n`)
  return 0
}

const isRemote = (repository: Repository, name: string): boolean =>
  repository.read(`refs/heads/${name}`) === undefined &&
  repository.read(`refs/remotes/origin/${name}`) !== undefined

export const stash: Command = (session, args) => {
  const { repository, call } = session
  const [verb = 'push'] = args.filter((word) => !word.startsWith('-'))
  const all = (repository.read('stash') ?? '').split('\n').filter((line) => line !== '')
  const { head, branch = '(no branch)' } = repository
  if (verb === 'list') call.out += all.map((line, at) => `stash@{${at}}: ${line.slice(41)}\n`).join('')
  else if (verb === 'push' || verb === 'save') {
    if (head === undefined) throw new Fatal('You do not have the initial commit yet')
    const isAll = args.some((word) => /^(?:-u|-a|--include-untracked|--all)$/.test(word))
    const now = isAll ? repository.present : changedNow(repository)
    const kept = new Map([...now].filter(([, { id }]) => id !== ''))
    if (changesOf(repository.treeAt(head), kept).length === 0) {
      call.out += 'No local changes to save\n'
      return 0
    }
    const what = `WIP on ${branch}: ${head.slice(0, 7)} ${subjectOf(repository.commit(head).message)}`
    const id = commitTree(session, kept, [head], what)
    repository.write('stash', `${[`${id} ${what}`, ...all].join('\n')}\n`)
    repository.checkOut(new Map([...repository.index, ...now]), repository.treeAt(head))
    repository.index = repository.treeAt(head)
    call.out += `Saved working directory and index state ${what}\n`
  } else {
    const [last, ...others] = all
    if (last === undefined) throw new Fatal('No stash entries found.', 1)
    const id = last.slice(0, 40)
    if (verb === 'pop' || verb === 'apply') {
      const saved = repository.commit(id)
      for (const { path, to } of changesOf(repository.treeAt(saved.parents[0]), repository.treeAt(id)))
        if (to === undefined) repository.removeFile(path)
        else repository.writeFile(path, to)
      call.out += longStatus(repository)
    }
    if (verb !== 'apply') {
      repository.write('stash', others.map((line) => `${line}\n`).join(''))
      call.out += `Dropped refs/stash@{0} (${id})\n`
    }
  }
  return 0
}

export const clean: Command = ({ repository, call }, args) => {
  const options = read(args, 'fdnxq', { force: 'f', 'dry-run': 'n', quiet: 'q' })
  if (!options.has('f') && !options.has('n'))
    throw new Fatal('clean.requireForce defaults to true and neither -i, -n, nor -f given; refusing to clean')
  for (const path of statusOf(repository).untracked) {
    if (path.includes('/') && !options.has('d')) continue
    if (!options.has('n')) repository.removeFile(path)
    call.out += `${options.has('n') ? 'Would remove' : 'Removing'} ${path}\n`
  }
  return 0
}
