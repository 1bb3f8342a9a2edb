// The graph of what each module loads at runtime, from which the quick tier finds the slow tests.

import type { Import } from '../../lint/import-graph.ts'
import { readFileImports } from '../../lint/import-graph.ts'
import type { SourceFile } from '../../lint/source-tree.ts'
import { isCode } from '../../lint/source-tree.ts'

/**
 * Maps each module to its dependencies: root-relative paths and package names. An import's query is listed as
 * `?query` in addition to its file. Each name imported from a package is also listed as `package#name`, and a
 * namespace import as `package#*`.
 */
export type ModuleGraph = ReadonlyMap<string, readonly string[]>

function listTargets({ to, isPackage, isTypeOnly, query, names }: Import): readonly string[] {
  if (isTypeOnly) return []
  if (isPackage) return [to, ...names.map((name) => `${to}#${name}`)]
  return query === undefined ? [to] : [to, `?${query}`]
}

export const readModuleGraph = (files: readonly SourceFile[]): ModuleGraph =>
  new Map(
    files
      .filter(({ path }) => isCode(path))
      .map((file) => [file.path, readFileImports(file).flatMap(listTargets)]),
  )

/** Maps `targets` to 0, and every module that depends on one of them to the length of its shortest chain of imports. */
export function measureImportDistances(
  graph: ModuleGraph,
  targets: readonly string[],
): ReadonlyMap<string, number> {
  const importers = new Map<string, string[]>()
  for (const [from, dependencies] of graph)
    for (const to of dependencies) {
      const existing = importers.get(to)
      if (existing === undefined) importers.set(to, [from])
      else existing.push(from)
    }
  // A Map's iterator also visits the entries that are added meanwhile, which makes this a breadth-first search.
  const distances = new Map(targets.map((path) => [path, 0]))
  for (const [path, distance] of distances)
    for (const importer of importers.get(path) ?? [])
      if (!distances.has(importer)) distances.set(importer, distance + 1)
  return distances
}
