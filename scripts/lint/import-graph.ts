// Reads the imports of each file. `import type`, `export type` and `import()` types count as type-only.
// `import { type X }` doesn't, because the build keeps it as a side-effect import.
// dependency-cruiser 17 can't replace this: it doesn't support TypeScript 7, and its rules can't name an export.

import { posix } from 'node:path'
import { Visitor } from 'vite'
import type { SourceFile } from './source-tree.ts'
import { isCode, lineAt, parse } from './source-tree.ts'

export interface Import {
  /** The path of the importing file. */
  readonly from: string
  readonly line: number
  /** A path when `isPackage` is false; otherwise the package's name, or `node:` and the module's name. */
  readonly to: string
  readonly isPackage: boolean
  readonly isTypeOnly: boolean
  /** The part after `?`, as in `x.ts?worker`. A build plugin supplies such a module instead of the file. */
  readonly query?: string | undefined
  /** The imported names. `*` stands for access to the whole module. */
  readonly names: readonly string[]
}

function packageName(specifier: string): string {
  const parts = specifier.split('/')
  return parts.slice(0, specifier.startsWith('@') ? 2 : 1).join('/')
}

/** Represents the target of an `import()` whose argument is not a string literal. */
export const COMPUTED_IMPORT = 'import(…)'

/** A module specifier as written, with its offset in the file. */
interface ModuleRequest extends Pick<Import, 'isTypeOnly' | 'names'> {
  readonly value: string
  readonly start: number
}

/** Reads the parser's module record, which is several times faster than walking the syntax tree. */
function listStaticRequests(file: SourceFile): readonly ModuleRequest[] {
  const { staticImports, staticExports } = parse(file).module
  const requestsByOffset = new Map<number, ModuleRequest>()
  for (const { start, entries } of staticExports) {
    const request = entries[0]?.moduleRequest
    const isTypeOnly = file.text.startsWith('export type ', start)
    if (request) requestsByOffset.set(request.start, { ...request, isTypeOnly, names: ['*'] })
  }
  // A name that is imported and then exported is in both lists, and its import is the precise entry.
  for (const { start, moduleRequest, entries } of staticImports) {
    const isTypeOnly = file.text.startsWith('import type ', start)
    const names = entries.map(({ importName }) => importName.name ?? '*')
    requestsByOffset.set(moduleRequest.start, { ...moduleRequest, isTypeOnly, names })
  }
  return [...requestsByOffset.values()]
}

function listDynamicRequests(file: SourceFile): readonly ModuleRequest[] {
  if (!file.text.includes('import(')) return []
  const requests: ModuleRequest[] = []
  const add = (source: { start: number }, { isTypeOnly }: { isTypeOnly: boolean }, names = ['*']): void => {
    const value = 'value' in source ? String(source.value) : COMPUTED_IMPORT
    requests.push({ value, start: source.start, isTypeOnly, names })
  }
  /** The names in `const { a, b } = await import(…)`, by the position of the `import`. */
  const destructuredNames = new Map<number, string[]>()
  new Visitor({
    VariableDeclarator({ id, init }) {
      if (
        id.type !== 'ObjectPattern' ||
        init?.type !== 'AwaitExpression' ||
        init.argument.type !== 'ImportExpression'
      )
        return
      const names = id.properties.map((item) =>
        item.type === 'Property' && !item.computed && item.key.type === 'Identifier' ? item.key.name : '*',
      )
      destructuredNames.set(init.argument.start, names)
    },
    ImportExpression: (node) => add(node.source, { isTypeOnly: false }, destructuredNames.get(node.start)),
    TSImportType: (node) => add(node.source, { isTypeOnly: true }),
  }).visit(parse(file).program)
  return requests
}

/** @throws if the file has a syntax error */
export const readFileImports = (file: SourceFile): readonly Import[] =>
  [...listStaticRequests(file), ...listDynamicRequests(file)].map(({ value, start, isTypeOnly, names }) => {
    const [specifier = '', query] = value.split('?')
    const isPackage = !specifier.startsWith('.')
    const to = isPackage ? packageName(specifier) : posix.join(posix.dirname(file.path), specifier)
    return { from: file.path, line: lineAt(file.text, start), to, isPackage, isTypeOnly, query, names }
  })

/** Lists the imports that load a known module. */
export const readImports = (files: readonly SourceFile[]): readonly Import[] =>
  files
    .filter(({ path }) => isCode(path))
    .flatMap(readFileImports)
    .filter(({ to, query }) => query === undefined && to !== COMPUTED_IMPORT)

interface SearchState {
  /** The position of the file in depth-first order. */
  readonly index: number
  /** The smallest `index` on the stack that the search has reached from this file. */
  lowLink: number
  onStack: boolean
}

/** Groups of files that import each other, directly or not (Tarjan's strongly connected components). */
export function findCycles(imports: readonly Import[]): readonly (readonly string[])[] {
  const targets = new Map<string, string[]>()
  for (const { from, to, isPackage } of imports) {
    if (isPackage) continue
    targets.set(from, [...(targets.get(from) ?? []), to])
  }
  const states = new Map<string, SearchState>()
  const stack: string[] = []
  const cycles: string[][] = []
  const visit = (path: string): SearchState => {
    const state = { index: states.size, lowLink: states.size, onStack: true }
    states.set(path, state)
    stack.push(path)
    for (const target of targets.get(path) ?? []) {
      const targetState = states.get(target)
      if (targetState === undefined) state.lowLink = Math.min(state.lowLink, visit(target).lowLink)
      else if (targetState.onStack) state.lowLink = Math.min(state.lowLink, targetState.index)
    }
    if (state.lowLink === state.index) {
      const group = stack.splice(stack.indexOf(path))
      for (const member of group) {
        const memberState = states.get(member)
        if (memberState) memberState.onStack = false
      }
      if (group.length > 1 || targets.get(path)?.includes(path)) cycles.push(group.sort())
    }
    return state
  }
  for (const path of targets.keys()) if (!states.has(path)) visit(path)
  return cycles
}
