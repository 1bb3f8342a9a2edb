// Compares two trees, and merges two changes of a file.
import { unifiedDiff } from '../../linux/shell/programs/diff/forms.ts'
import type { Hunk } from '../../linux/shell/programs/diff/lines.ts'
import { hunksOf, linesOf } from '../../linux/shell/programs/diff/lines.ts'
import type { Blob, Repository, Tree } from './repository.ts'

export interface Change {
  readonly path: string
  readonly kind: 'new file' | 'modified' | 'deleted' | 'renamed'
  /** The former path of a renamed file. */
  readonly old?: string
  readonly from: Blob | undefined
  readonly to: Blob | undefined
}

export const changesOf = (from: Tree, to: Tree): readonly Change[] =>
  [...new Set([...from.keys(), ...to.keys()])].toSorted().flatMap((path): readonly Change[] => {
    const [before, after] = [from.get(path), to.get(path)]
    if (before?.id === after?.id && before?.mode === after?.mode) return []
    const kind = before === undefined ? 'new file' : after === undefined ? 'deleted' : 'modified'
    return [{ path, kind, from: before, to: after }]
  })

/** Joins a deleted file and a new one with the same content to one renamed file. */
export function withRenames(changes: readonly Change[]): readonly Change[] {
  const gone = changes.filter(({ kind }) => kind === 'deleted')
  const renamed = new Set<string>()
  const all = changes.map((change): Change => {
    if (change.kind !== 'new file') return change
    const old = gone.find(({ path, from }) => !renamed.has(path) && from?.id === change.to?.id)
    if (old === undefined) return change
    renamed.add(old.path)
    return { path: change.path, kind: 'renamed', old: old.path, from: old.from, to: change.to }
  })
  return all.filter(({ path, kind }) => kind !== 'deleted' || !renamed.has(path))
}

/** `a => b` for a renamed file. */
const nameOf = ({ path, old }: Change): string => (old === undefined ? path : `${old} => ${path}`)

const short = (blob: Blob | undefined): string => blob?.id.slice(0, 7) ?? '0000000'

export function patchText(repository: Repository, { path, old, from, to }: Change): string {
  if (old !== undefined)
    return `diff --git a/${old} b/${path}\nsimilarity index 100%\nrename from ${old}\nrename to ${path}\n`
  const mode = to?.mode ?? from?.mode ?? ''
  const note =
    from === undefined
      ? `new file mode ${mode}\n`
      : to === undefined
        ? `deleted file mode ${mode}\n`
        : from.mode === to.mode
          ? ''
          : `old mode ${from.mode}\nnew mode ${to.mode}\n`
  const same = note === '' ? ` ${mode}` : ''
  const names = [
    from === undefined ? '/dev/null' : `a/${path}`,
    to === undefined ? '/dev/null' : `b/${path}`,
  ] as const
  const lines = unifiedDiff(names, repository.textOf(from), repository.textOf(to))
  return `diff --git a/${path} b/${path}\n${note}${from?.id === to?.id ? '' : `index ${short(from)}..${short(to)}${same}\n`}${lines}`
}

/** The numbers of new and of removed lines. */
function sizesOf(repository: Repository, { from, to }: Change): readonly [come: number, gone: number] {
  const hunks = hunksOf(linesOf(repository.textOf(from)), linesOf(repository.textOf(to)))
  const sum = (count: (hunk: Hunk) => number): number => hunks.reduce((all, hunk) => all + count(hunk), 0)
  return [sum(({ come }) => come.length), sum(({ gone }) => gone.length)]
}

export const many = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export function summary(repository: Repository, changes: readonly Change[]): string {
  const sizes = changes.map((change) => sizesOf(repository, change))
  const come = sizes.reduce((sum, [one]) => sum + one, 0)
  const gone = sizes.reduce((sum, [, one]) => sum + one, 0)
  const parts = [
    ` ${many(changes.length, 'file')} changed`,
    ...(come > 0 || gone === 0 ? [`${many(come, 'insertion')}(+)`] : []),
    ...(gone > 0 || come === 0 ? [`${many(gone, 'deletion')}(-)`] : []),
  ]
  return `${parts.join(', ')}\n`
}

const MOST_SIGNS = 50

/** `git diff --stat` */
export function statistics(repository: Repository, changes: readonly Change[]): string {
  if (changes.length === 0) return ''
  const width = Math.max(...changes.map((change) => nameOf(change).length))
  const sizes = changes.map((change) => sizesOf(repository, change))
  const digits = Math.max(...sizes.map(([come, gone]) => String(come + gone).length))
  const most = Math.max(MOST_SIGNS, ...sizes.map(([come, gone]) => come + gone))
  const signs = (count: number, sign: string): string =>
    sign.repeat(count === 0 ? 0 : Math.max(1, Math.round((count * MOST_SIGNS) / most)))
  const rows = changes.map((change, at) => {
    const [come = 0, gone = 0] = sizes[at] ?? []
    const line = ` ${nameOf(change).padEnd(width)} | ${String(come + gone).padStart(digits)} ${signs(come, '+')}${signs(gone, '-')}`
    return `${line.trimEnd()}\n`
  })
  return rows.join('') + summary(repository, changes)
}

/** The lines that one side has in the place of some lines of the common text. */
function side(base: readonly string[], hunks: readonly Hunk[], from: number, to: number): readonly string[] {
  const lines: string[] = []
  let at = from
  for (const { left, gone, come } of hunks) {
    if (left < from || left > to || left + gone.length > to) continue
    lines.push(...base.slice(at, left), ...come)
    at = left + gone.length
  }
  return [...lines, ...base.slice(at, to)]
}

export interface Merged {
  readonly text: string
  readonly isClean: boolean
}

/** @param names the names of the two sides in a conflict */
export function mergeTexts(
  base: string,
  ours: string,
  theirs: string,
  names: readonly [string, string],
): Merged {
  const common = linesOf(base)
  const [a, b] = [hunksOf(common, linesOf(ours)), hunksOf(common, linesOf(theirs))]
  const result: string[] = []
  let isClean = true
  let at = 0
  const edges = [...a, ...b]
    .map(({ left, gone }) => ({ from: left, to: left + gone.length }))
    .toSorted((one, other) => one.from - other.from)
  for (let i = 0; i < edges.length; ) {
    const first = edges[i]
    if (first === undefined) break
    let { to } = first
    for (i++; i < edges.length && (edges[i]?.from ?? 0) <= to; i++) to = Math.max(to, edges[i]?.to ?? 0)
    const { from } = first
    result.push(...common.slice(at, from))
    const [mine, other] = [side(common, a, from, to), side(common, b, from, to)]
    const before = common.slice(from, to)
    const isSame = (one: readonly string[], two: readonly string[]): boolean =>
      one.join('\n') === two.join('\n')
    if (isSame(mine, other) || isSame(other, before)) result.push(...mine)
    else if (isSame(mine, before)) result.push(...other)
    else {
      isClean = false
      result.push(`<<<<<<< ${names[0]}`, ...mine, '=======', ...other, `>>>>>>> ${names[1]}`)
    }
    at = to
  }
  result.push(...common.slice(at))
  const text = result.length === 0 ? '' : `${result.join('\n')}\n`
  return { text: text.replace(/\n\\ No newline at end of file\n/g, '\n'), isClean }
}
