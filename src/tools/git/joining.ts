// Commands that bring histories together: `merge`, `cherry-pick`, `revert`, `clone`, `fetch`, `pull`, `push`. Only repositories on the
// same computer can be reached.
import { joinPath } from '../../linux/files/files.ts'
import { strftime } from '../../linux/shell/programs/dates/strftime.ts'
import { changesOf, mergeTexts, statistics, summary } from './changes.ts'
import type { Tree } from './repository.ts'
import { Fatal, Repository, subjectOf } from './repository.ts'
import { commitTree, init, reset } from './saving.ts'
import type { Command, Session } from './session.ts'
import { read } from './session.ts'
import { CONFLICTS, statusOf } from './status.ts'

interface Joined {
  readonly tree: Tree
  readonly conflicts: readonly string[]
  /** Files that both sides have changed. */
  readonly both: readonly string[]
}

/** Merges the changes that two sides have made to a common tree. A file with a conflict gets the lines of both sides. */
function join(
  repository: Repository,
  base: Tree,
  ours: Tree,
  theirs: Tree,
  names: readonly [string, string],
): Joined {
  const tree = new Map(ours)
  const conflicts: string[] = []
  const both: string[] = []
  for (const { path, to } of changesOf(base, theirs)) {
    const [old, mine] = [base.get(path), ours.get(path)]
    if (mine?.id === to?.id) continue
    if (mine?.id === old?.id) {
      if (to === undefined) tree.delete(path)
      else tree.set(path, to)
      continue
    }
    const { text, isClean } = mergeTexts(
      repository.textOf(old),
      repository.textOf(mine),
      repository.textOf(to),
      names,
    )
    tree.set(path, { mode: (mine ?? to)?.mode ?? '100644', id: repository.store('blob', text) })
    both.push(path)
    if (!isClean) conflicts.push(path)
  }
  return { tree, conflicts, both }
}

const checkClean = ({ repository }: Session): void => {
  const { staged, unstaged } = statusOf(repository)
  if (staged.length + unstaged.length > 0)
    throw new Fatal(
      'cannot merge: You have uncommitted changes. Please, commit your changes or stash them.',
      1,
    )
}

function place(session: Session, { tree, conflicts, both }: Joined): void {
  const { repository, call } = session
  repository.checkOut(repository.index, tree)
  repository.index = tree
  for (const path of both)
    call.out += `Auto-merging ${path}\n${conflicts.includes(path) ? `CONFLICT (content): Merge conflict in ${path}\n` : ''}`
  if (conflicts.length > 0) repository.write(CONFLICTS, `${conflicts.join('\n')}\n`)
}

const commonBase = (repository: Repository, a: string, b: string): string | undefined => {
  const others = new Set(repository.history([b]).map(({ id }) => id))
  return repository.history([a]).find(({ id }) => others.has(id))?.id
}

export const merge: Command = (session, args) => {
  const options = read(args, 'm:qeFSNA', {
    ...{
      'no-ff': 'N',
      'ff-only': 'F',
      squash: 'S',
      abort: 'A',
      message: 'm',
      'no-edit': 'e',
      'no-commit': 'C',
      continue: 'c',
    },
  })
  const { repository, call } = session
  const { head, branch = 'HEAD' } = repository
  if (options.has('A')) {
    if (repository.read('MERGE_HEAD') === undefined)
      throw new Fatal('There is no merge to abort (MERGE_HEAD missing).')
    return reset(session, ['--hard', '--quiet'])
  }
  const [name = ''] = options.rest
  const other = repository.find(name)
  if (other === undefined) {
    call.err += `merge: ${name} - not something we can merge\n`
    return 1
  }
  const base = head === undefined ? undefined : commonBase(repository, head, other)
  if (base === other) {
    call.out += 'Already up to date.\n'
    return 0
  }
  checkClean(session)
  const [mine, theirs] = [repository.treeAt(head), repository.treeAt(other)]
  if (base === head && !options.has('N')) {
    repository.checkOut(mine, theirs)
    repository.index = theirs
    repository.moveHead(other, `merge ${name}: Fast-forward`)
    call.out += `Updating ${head?.slice(0, 7)}..${other.slice(0, 7)}\nFast-forward\n${statistics(repository, changesOf(mine, theirs))}`
    return 0
  }
  if (options.has('F')) throw new Fatal('Not possible to fast-forward, aborting.')
  const joined = join(repository, repository.treeAt(base), mine, theirs, ['HEAD', name])
  const into = ['main', 'master'].includes(branch) ? '' : ` into ${branch}`
  const message = options.get('m') ?? `Merge branch '${name}'${into}`
  place(session, joined)
  if (joined.conflicts.length > 0) {
    repository.write('MERGE_HEAD', `${other}\n`)
    repository.write('MERGE_MSG', `${message}\n`)
    call.out += 'Automatic merge failed; fix conflicts and then commit the result.\n'
    return 1
  }
  const parents = [head, other].filter((id) => id !== undefined)
  repository.moveHead(
    commitTree(session, joined.tree, parents, message),
    `merge ${name}: Merge made by the 'ort' strategy.`,
  )
  call.out += `Merge made by the 'ort' strategy.\n${statistics(repository, changesOf(mine, joined.tree))}`
  return 0
}

/** Repeats the changes of a commit, or reverts them. */
const again =
  (isBack: boolean): Command =>
  (session, args) => {
    const { repository, call } = session
    for (const written of read(args, 'nxe', { 'no-edit': 'E', 'no-commit': 'n', edit: 'e' }).rest) {
      checkClean(session)
      const commit = repository.commit(repository.must(written))
      const [before, after] = [repository.treeAt(commit.parents[0]), repository.treeAt(commit.id)]
      const subject = subjectOf(commit.message)
      const short = `${commit.id.slice(0, 7)}... ${subject}`
      const [base, theirs] = isBack ? [after, before] : [before, after]
      const joined = join(repository, base, repository.treeAt(repository.head), theirs, [
        'HEAD',
        isBack ? `parent of ${short}` : short,
      ])
      place(session, joined)
      if (joined.conflicts.length > 0) {
        call.err += `error: could not ${isBack ? 'revert' : 'apply'} ${short}\nhint: After resolving the conflicts, mark them with\nhint: "git add/rm <pathspec>", then run "git commit"\n`
        return 1
      }
      const message = isBack ? `Revert "${subject}"\n\nThis reverts commit ${commit.id}.\n` : commit.message
      const parents = repository.head === undefined ? [] : [repository.head]
      const id = commitTree(session, joined.tree, parents, message)
      repository.moveHead(id, `${isBack ? 'revert' : 'cherry-pick'}: ${subjectOf(message)}`)
      const changes = changesOf(repository.treeAt(parents[0]), joined.tree)
      const date = strftime('%a %b %-d %H:%M:%S %Y', call.system.now)
      call.out += `[${repository.branch ?? 'detached HEAD'} ${id.slice(0, 7)}] ${subjectOf(message)}\n Date: ${date} +0000\n${summary(repository, changes)}`
    }
    return 0
  }

export const cherryPick = again(false)
export const revert = again(true)

/** The repository behind a path. */
function reach({ call, directory }: Session, written: string): Repository {
  const [, host] = /^(?:\w+:\/\/|\w+@)([^/:]+)/.exec(written) ?? []
  if (host !== undefined && !written.startsWith('file://'))
    throw new Fatal(`unable to access '${written.replace(/\/?$/, '/')}': Could not resolve host: ${host}`)
  const path = joinPath(directory, written.replace(/^file:\/\//, ''))
  try {
    return Repository.around(call.system.files, path)
  } catch (error) {
    if (error instanceof Fatal) throw new Fatal(`repository '${written}' does not exist`)
    throw error
  }
}

function bring(from: Repository, to: Repository, remote: string): void {
  for (const name of from.names('refs/heads/')) {
    const id = from.must(name)
    from.copyTo(to, id)
    to.write(`refs/remotes/${remote}/${name}`, `${id}\n`)
  }
  for (const name of from.names('refs/tags/')) {
    const id = from.must(name)
    from.copyTo(to, id)
    to.write(`refs/tags/${name}`, `${id}\n`)
  }
}

export const clone: Command = (session, args) => {
  const options = read(args, 'b:qd:B', {
    branch: 'b',
    quiet: 'q',
    depth: 'd',
    bare: 'B',
    'single-branch': 's',
  })
  const { call } = session
  const [
    source = '',
    target = source
      .replace(/\/+$/, '')
      .replace(/^.*\//, '')
      .replace(/\.git$/, ''),
  ] = options.rest
  if (!options.has('q')) call.err += `Cloning into '${target}'...\n`
  const from = reach(session, source)
  init(session, ['-q', ...(options.has('B') ? ['--bare'] : []), target])
  const top = joinPath(session.directory, target)
  const made = new Repository(call.system.files, top, options.has('B') ? top : joinPath(top, '.git'))
  const branch = options.get('b') ?? from.branch ?? 'master'
  made.write('HEAD', `ref: refs/heads/${branch}\n`)
  made.write(
    'config',
    `${made.read('config') ?? ''}[remote "origin"]\n\turl = ${joinPath(session.directory, source)}\n\tfetch = +refs/heads/*:refs/remotes/origin/*\n`,
  )
  bring(from, made, 'origin')
  const id = from.find(branch)
  if (id === undefined) {
    call.err += 'warning: You appear to have cloned an empty repository.\n'
    return 0
  }
  made.write(`refs/heads/${branch}`, `${id}\n`)
  made.write('refs/remotes/origin/HEAD', `ref: refs/remotes/origin/${branch}\n`)
  if (!options.has('B')) {
    made.checkOut(new Map(), made.treeAt(id))
    made.index = made.treeAt(id)
  }
  if (!options.has('q')) call.err += 'done.\n'
  return 0
}

const remoteOf = (session: Session, name: string): Repository => {
  const url = session.setting(`remote.${name}.url`)
  if (url === undefined)
    throw new Fatal(
      `'${name}' does not appear to be a git repository\nfatal: Could not read from remote repository.\n\nPlease make sure you have the correct access rights\nand the repository exists.`,
    )
  return reach(session, url)
}

export const fetch: Command = (session, args) => {
  const [name = 'origin'] = read(args, 'apqt', { all: 'a', prune: 'p', quiet: 'q', tags: 't' }).rest
  bring(remoteOf(session, name), session.repository, name)
  return 0
}

export const pull: Command = (session, args) => {
  const [name = 'origin', branch = session.repository.branch ?? ''] = read(args, 'qr', {
    rebase: 'r',
    quiet: 'q',
    'ff-only': 'f',
  }).rest
  fetch(session, [name])
  return merge(session, [`${name}/${branch}`])
}

export const push: Command = (session, args) => {
  const options = read(args, 'ufqd', {
    'set-upstream': 'u',
    force: 'f',
    tags: 't',
    all: 'a',
    quiet: 'q',
    delete: 'd',
  })
  const { repository, call } = session
  const [name = 'origin', written = repository.branch ?? ''] = options.rest
  const [from = '', to = from] = written.split(':')
  const remote = remoteOf(session, name)
  const id = repository.must(from)
  const old = remote.read(`refs/heads/${to}`)?.trim()
  const url = session.setting(`remote.${name}.url`) ?? ''
  const isBehind = old !== undefined && !repository.history([id]).some((commit) => commit.id === old)
  if (isBehind && !options.has('f')) {
    call.err += `To ${url}\n ! [rejected]        ${from} -> ${to} (fetch first)\nerror: failed to push some refs to '${url}'\n`
    return 1
  }
  if (remote.top !== remote.place && remote.branch === to) {
    call.err += `remote: error: refusing to update checked out branch: refs/heads/${to}\nTo ${url}\n ! [remote rejected] ${from} -> ${to} (branch is currently checked out)\nerror: failed to push some refs to '${url}'\n`
    return 1
  }
  if (old === id) {
    call.err += 'Everything up-to-date\n'
    return 0
  }
  repository.copyTo(remote, id)
  remote.write(`refs/heads/${to}`, `${id}\n`)
  repository.write(`refs/remotes/${name}/${to}`, `${id}\n`)
  if (options.has('t'))
    for (const tag of repository.names('refs/tags/'))
      remote.write(`refs/tags/${tag}`, `${repository.must(tag)}\n`)
  const range = old === undefined ? ' * [new branch]     ' : `   ${old.slice(0, 7)}..${id.slice(0, 7)} `
  call.err += `To ${url}\n${range} ${from} -> ${to}\n`
  if (options.has('u')) call.out += `branch '${from}' set up to track '${name}/${to}'.\n`
  return 0
}

export const remote: Command = (session, args) => {
  const options = read(args, 'v', { verbose: 'v' })
  const [verb, name = '', url] = options.rest
  const { call } = session
  const urls = session.settings.filter(([key]) => /^remote\..*\.url$/.test(key))
  const nameIn = (key: string): string => key.slice('remote.'.length, -'.url'.length)
  if (verb === undefined)
    for (const [key, value] of urls)
      call.out += options.has('v')
        ? ['fetch', 'push'].map((way) => `${nameIn(key)}\t${value} (${way})\n`).join('')
        : `${nameIn(key)}\n`
  else if (verb === 'add' || verb === 'set-url') {
    if (verb === 'add' && urls.some(([key]) => nameIn(key) === name))
      throw new Fatal(`remote ${name} already exists.`, 3)
    session.set(`remote.${name}.url`, url, false)
  } else if (verb === 'remove' || verb === 'rm') session.set(`remote.${name}.url`, undefined, false)
  else if (verb === 'get-url') call.out += `${session.setting(`remote.${name}.url`) ?? ''}\n`
  return 0
}
