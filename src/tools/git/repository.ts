// Reads and writes the files of a repository: `HEAD`, references, the index and the objects, under their real names in `.git`. Objects
// are not compressed, and a tree lists all files below it.
import type { Micros } from '../../kernel/micros.ts'
import type { Files } from '../../linux/files/files.ts'
import { joinPath, makePath, parentOf, tryFiles } from '../../linux/files/files.ts'
import type { Pattern } from '../../linux/shell/pattern.ts'
import { readPattern } from '../../linux/shell/pattern.ts'
import { sumOf } from '../../linux/shell/programs/text/checksums.ts'

/** A problem that git reports before it ends. */
export class Fatal extends Error {
  readonly code: number
  constructor(message: string, code = 128) {
    super(message)
    this.code = code
  }
}

export interface Blob {
  readonly mode: string
  readonly id: string
}

/** Files by their paths from the top of the repository, in their order. */
export type Tree = ReadonlyMap<string, Blob>

export interface Commit {
  readonly id: string
  readonly tree: string
  readonly parents: readonly string[]
  readonly author: string
  readonly at: Micros
  readonly message: string
}

/** The first paragraph, in one line. */
export const subjectOf = (message: string): string =>
  (message.split('\n\n')[0] ?? '').trim().replaceAll('\n', ' ')

const ID = /^[0-9a-f]{4,40}$/
const REFERENCES = ['', 'refs/', 'refs/tags/', 'refs/heads/', 'refs/remotes/']

export class Repository {
  readonly files: Files
  /** The directory with the files that people edit; the same as `place` in a bare repository. */
  readonly top: string
  /** `.git` */
  readonly place: string

  constructor(files: Files, top: string, place: string) {
    this.files = files
    this.top = top
    this.place = place
  }

  /** The repository around a directory. */
  static around(files: Files, directory: string): Repository {
    for (let at = directory; ; at = parentOf(at)) {
      if (files.isDirectory(joinPath(at, '.git'))) return new Repository(files, at, joinPath(at, '.git'))
      if (files.isDirectory(joinPath(at, 'objects')) && files.find(joinPath(at, 'HEAD')) !== undefined)
        return new Repository(files, at, at)
      if (at === '/' || at === '')
        throw new Fatal('not a git repository (or any of the parent directories): .git')
    }
  }

  // ── files of the repository

  read(name: string): string | undefined {
    const entry = this.files.find(joinPath(this.place, name))
    return entry?.kind === 'file' ? entry.text : undefined
  }

  write(name: string, text: string): void {
    const path = joinPath(this.place, name)
    makePath(this.files, parentOf(path))
    this.files.write(path, text)
  }

  forget(name: string): void {
    tryFiles(() => this.files.remove(joinPath(this.place, name)))
  }

  // ── objects

  store(kind: string, text: string): string {
    const object = `${kind} ${new TextEncoder().encode(text).length}\0${text}`
    const id = sumOf('sha1', object) ?? ''
    if (this.files.find(this.objectPath(id)) === undefined) {
      makePath(this.files, parentOf(this.objectPath(id)))
      this.files.write(this.objectPath(id), object, { mode: 0o444 })
    }
    return id
  }

  private objectPath(id: string): string {
    return joinPath(this.place, `objects/${id.slice(0, 2)}/${id.slice(2)}`)
  }

  object(id: string): { readonly kind: string; readonly text: string } | undefined {
    const entry = this.files.find(this.objectPath(id))
    if (entry?.kind !== 'file') return undefined
    const end = entry.text.indexOf('\0')
    return { kind: entry.text.slice(0, entry.text.indexOf(' ')), text: entry.text.slice(end + 1) }
  }

  textOf(blob: Blob | undefined): string {
    return blob === undefined ? '' : (this.object(blob.id)?.text ?? '')
  }

  commit(id: string): Commit {
    const text = this.object(id)?.text
    if (text === undefined) throw new Fatal(`bad object ${id}`)
    const end = text.indexOf('\n\n')
    const head = text.slice(0, end).split('\n')
    const field = (name: string): readonly string[] =>
      head.filter((line) => line.startsWith(`${name} `)).map((line) => line.slice(name.length + 1))
    const [, author = '', at = '0'] = /^(.*) (\d+) \+0000$/.exec(field('author')[0] ?? '') ?? []
    return {
      ...{ id, tree: field('tree')[0] ?? '', parents: field('parent'), author },
      ...{ at: Number(at) as Micros, message: text.slice(end + 2) },
    }
  }

  /** The same object in another repository, with all that it refers to. */
  copyTo(other: Repository, id: string): void {
    const object = this.object(id)
    if (object === undefined || other.object(id) !== undefined) return
    if (object.kind === 'tree')
      for (const { id: blob } of treeOf(object.text).values()) this.copyTo(other, blob)
    if (object.kind === 'commit') {
      const { tree, parents } = this.commit(id)
      for (const one of [tree, ...parents]) this.copyTo(other, one)
    }
    other.store(object.kind, object.text)
  }

  // ── trees

  treeAt(id: string | undefined): Tree {
    return id === undefined ? new Map() : treeOf(this.object(this.commit(id).tree)?.text ?? '')
  }

  get index(): Tree {
    return treeOf(this.read('index') ?? '')
  }

  set index(tree: Tree) {
    this.write('index', textOfTree(tree))
  }

  /** The files as they are now, without ignored ones that nobody has added. */
  get present(): Tree {
    const found = new Map<string, Blob>()
    const known = this.index
    const walk = (directory: string, prefix: string): void => {
      for (const name of this.files.list(directory)) {
        const [path, full] = [prefix + name, joinPath(directory, name)]
        if (name === '.git') continue
        const entry = this.files.find(full, false)
        if (entry?.kind === 'directory') {
          if (!this.ignores(path, true) || [...known.keys()].some((one) => one.startsWith(`${path}/`)))
            walk(full, `${path}/`)
        } else if (entry !== undefined && (known.has(path) || !this.ignores(path))) {
          const text = entry.kind === 'link' ? entry.target : entry.kind === 'file' ? entry.text : ''
          const mode =
            entry.kind === 'link'
              ? '120000'
              : 'mode' in entry && (entry.mode & 0o100) !== 0
                ? '100755'
                : '100644'
          found.set(path, { mode, id: this.store('blob', text) })
        }
      }
    }
    if (this.top !== this.place) walk(this.top, '')
    return found
  }

  ignores(path: string, isDirectory = false): boolean {
    const rules = `${this.read('info/exclude') ?? ''}\n${this.textAt('.gitignore')}`.split('\n')
    let isIgnored = false
    for (const written of rules) {
      const rule = written.trim()
      if (rule === '' || rule.startsWith('#')) continue
      const isBack = rule.startsWith('!')
      const plain = rule.replace(/^!/, '')
      const pattern = patternOf(plain.replace(/\/$/, ''))
      const parts = path.split('/')
      const isHit = parts.some((_part, at) => {
        if (plain.endsWith('/') && at === parts.length - 1 && !isDirectory) return false
        return pattern.find(parts.slice(0, at + 1).join('/')) !== null
      })
      if (isHit) isIgnored = !isBack
    }
    return isIgnored
  }

  private textAt(path: string): string {
    const entry = this.files.find(joinPath(this.top, path))
    return entry?.kind === 'file' ? entry.text : ''
  }

  /** Changes the files on the disk from one tree to another one. Files that are in neither tree stay. */
  checkOut(from: Tree, to: Tree): void {
    for (const path of from.keys()) if (!to.has(path)) this.removeFile(path)
    for (const [path, blob] of to)
      if (from.get(path)?.id !== blob.id || from.get(path)?.mode !== blob.mode) this.writeFile(path, blob)
  }

  writeFile(path: string, blob: Blob, text = this.textOf(blob)): void {
    const full = joinPath(this.top, path)
    makePath(this.files, parentOf(full))
    tryFiles(() => this.files.remove(full))
    if (blob.mode === '120000') this.files.link(full, text)
    else this.files.write(full, text, { mode: blob.mode === '100755' ? 0o755 : 0o644 })
  }

  removeFile(path: string): void {
    tryFiles(() => this.files.remove(joinPath(this.top, path)))
    for (
      let at = parentOf(joinPath(this.top, path));
      at !== this.top && at.length > this.top.length;
      at = parentOf(at)
    ) {
      if (!this.files.isDirectory(at) || this.files.list(at).length > 0) return
      tryFiles(() => this.files.remove(at))
    }
  }

  // ── references

  /** The branch that is checked out: `main`. Undefined: HEAD is a commit. */
  get branch(): string | undefined {
    return /^ref: refs\/heads\/(.+)\n?$/.exec(this.read('HEAD') ?? '')?.[1]
  }

  /** The commit that is checked out. Undefined: there is none yet. */
  get head(): string | undefined {
    const { branch } = this
    return (branch === undefined ? this.read('HEAD') : this.read(`refs/heads/${branch}`))?.trim()
  }

  moveHead(id: string, why: string): void {
    const [{ branch }, old = '0'.repeat(40)] = [this, this.head]
    this.write(branch === undefined ? 'HEAD' : `refs/heads/${branch}`, `${id}\n`)
    this.note(old, id, why)
  }

  note(from: string, to: string, why: string): void {
    this.write('logs/HEAD', `${this.read('logs/HEAD') ?? ''}${from} ${to} ${why}\n`)
  }

  /** Names below a part of the references, such as `refs/heads/`. */
  names(part: string): readonly string[] {
    const below = (directory: string, prefix: string): readonly string[] =>
      !this.files.isDirectory(directory)
        ? []
        : this.files.list(directory).flatMap((name) => {
            const full = joinPath(directory, name)
            return this.files.isDirectory(full) ? below(full, `${prefix}${name}/`) : [prefix + name]
          })
    return below(joinPath(this.place, part), '')
  }

  /** The id of a written commit: `main~2`, `HEAD^`, `1a2b3c4`. Undefined: there is none. */
  find(written: string): string | undefined {
    const [, name = '', steps = ''] = /^(.*?)((?:[~^]\d*)*)$/.exec(written) ?? []
    let id = this.named(name === '' || name === '@' ? 'HEAD' : name)
    for (const [, sign, number = ''] of steps.matchAll(/([~^])(\d*)/g)) {
      const count = number === '' ? 1 : Number(number)
      for (let left = sign === '~' ? count : 1; left > 0 && id !== undefined; left--)
        id = this.commit(id).parents[sign === '^' ? count - 1 : 0]
    }
    return id
  }

  private named(name: string): string | undefined {
    if (name === 'HEAD') return this.head
    const [, back] = /^HEAD@\{(\d+)\}$/.exec(name) ?? []
    if (back !== undefined) {
      const lines = (this.read('logs/HEAD') ?? '').trim().split('\n').toReversed()
      return lines[Number(back)]?.split(' ')[1]
    }
    for (const part of REFERENCES) {
      const text = this.read(part + name)?.trim()
      const [, other] = /^ref: (.+)$/.exec(text ?? '') ?? []
      if (other !== undefined) return this.named(other)
      if (text !== undefined && /^[0-9a-f]{40}$/.test(text)) return text
    }
    if (!ID.test(name)) return undefined
    const place = joinPath(this.place, `objects/${name.slice(0, 2)}`)
    const rest = this.files.isDirectory(place)
      ? this.files.list(place).find((one) => one.startsWith(name.slice(2)))
      : undefined
    return rest === undefined ? undefined : name.slice(0, 2) + rest
  }

  must(written: string): string {
    const id = this.find(written)
    if (id === undefined || this.object(id)?.kind !== 'commit')
      throw new Fatal(
        `ambiguous argument '${written}': unknown revision or path not in the working tree.\nUse '--' to separate paths from revisions, like this:\n'git <command> [<revision>...] -- [<file>...]'`,
      )
    return id
  }

  /** The given commits and all their ancestors, the newest first. */
  history(from: readonly string[]): readonly Commit[] {
    const seen = new Map<string, Commit>()
    const left = [...from]
    for (let id = left.pop(); id !== undefined; id = left.pop()) {
      if (seen.has(id)) continue
      const commit = this.commit(id)
      seen.set(id, commit)
      left.push(...commit.parents)
    }
    const later = new Map<string, number>()
    for (const { parents } of seen.values()) for (const id of parents) later.set(id, (later.get(id) ?? 0) + 1)
    const ready = [...seen.values()].filter(({ id }) => !later.has(id))
    const order: Commit[] = []
    while (ready.length > 0) {
      const next = ready.reduce((best, one) => (one.at > best.at ? one : best))
      ready.splice(ready.indexOf(next), 1)
      order.push(next)
      for (const id of next.parents) {
        later.set(id, (later.get(id) ?? 0) - 1)
        const parent = seen.get(id)
        if (later.get(id) === 0 && parent !== undefined) ready.push(parent)
      }
    }
    return order
  }
}

/** Git's patterns: a star stays within a directory, two don't. */
function patternOf(rule: string): Pattern {
  const isPlaced = rule.replace(/^\*\*\//, '').includes('/')
  const plain = rule
    .replace(/^\//, '')
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replace(/\*\*\/?|\*|\?/g, (sign) => (sign === '?' ? '[^/]' : sign === '*' ? '[^/]*' : '.*'))
  return readPattern(`${isPlaced ? '^' : '(?:^|/)'}${plain}$`, { by: 'perl' })
}

const treeOf = (text: string): Tree =>
  new Map(
    text
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => {
        const [, mode = '', id = '', path = ''] = /^(\d+) blob ([0-9a-f]+)\t(.*)$/.exec(line) ?? []
        return [path, { mode, id }] as const
      }),
  )

export const textOfTree = (tree: Tree): string =>
  [...tree]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, { mode, id }]) => `${mode} blob ${id}\t${path}\n`)
    .join('')
