// The bundler creates a chunk for each set of lazy modules that share code, even if they share one line. This
// finds such code, so that it can join a base chunk that is loaded anyway instead of costing a request.

import type { Rolldown } from 'vite'

type Graph = Rolldown.ChunkingContext

/** This much source code compresses to about 500 bytes, the size of a request's headers. */
const MAX_SOURCE_LENGTH = 2_000

/** Returns `id` and all modules that can be reached from it along the given edges. */
export function traverse(
  graph: Graph,
  id: string,
  ...edges: readonly ('importers' | 'dynamicImporters' | 'importedIds' | 'dynamicallyImportedIds')[]
): readonly string[] {
  const ids = new Set([id])
  // The loop also visits the modules that are added meanwhile.
  for (const current of ids)
    for (const edge of edges) for (const next of graph.getModuleInfo(current)?.[edge] ?? []) ids.add(next)
  return [...ids]
}

/** Predicts the bundler's chunks, by grouping modules by the lazy modules that import them. */
function listChunks(graph: Graph, lazyIds: readonly string[]): readonly (readonly string[])[] {
  // A module's key lists the indexes of the lazy modules that import it.
  const keys = new Map<string, string>()
  for (const [index, lazyId] of lazyIds.entries())
    for (const id of traverse(graph, lazyId, 'importedIds')) keys.set(id, `${keys.get(id) ?? ''} ${index}`)
  const chunks = new Map<string, string[]>()
  for (const [id, key] of keys) chunks.set(key, [...(chunks.get(key) ?? []), id])
  return [...chunks.values()]
}

function findBaseModules(
  graph: Graph,
  anyId: string,
  isBase: (id: string, graph: Graph) => boolean,
): ReadonlySet<string> {
  const ids = traverse(graph, anyId, 'importers', 'dynamicImporters', 'importedIds', 'dynamicallyImportedIds')
  const entries = ids.filter((id) => graph.getModuleInfo(id)?.isEntry)
  const lazyIds = ids.filter((id) => graph.getModuleInfo(id)?.dynamicImporters.length)
  const base = new Set([
    ...entries.flatMap((id) => traverse(graph, id, 'importedIds')),
    ...ids.filter((id) => isBase(id, graph)),
  ])
  const isSmall = (chunk: readonly string[]): boolean => {
    // A stylesheet has no code to measure.
    if (chunk.some((id) => lazyIds.includes(id) || id.endsWith('.css'))) return false
    const sourceLength = chunk.reduce((sum, id) => sum + (graph.getModuleInfo(id)?.code?.length ?? 0), 0)
    return sourceLength <= MAX_SOURCE_LENGTH
  }
  const small = new Set(
    listChunks(graph, lazyIds)
      .map((chunk) => chunk.filter((id) => !base.has(id)))
      .filter(isSmall)
      .flat(),
  )
  const isSelfContained = (id: string): boolean =>
    traverse(graph, id, 'importedIds').every((imported) => base.has(imported) || small.has(imported))
  return new Set([...base, ...[...small].filter(isSelfContained)])
}

/**
 * Returns a predicate for one build. It accepts the initial modules, those that `isBase` accepts, and the
 * modules of small chunks that import nothing else.
 */
export function withSmallChunks(isBase: (id: string, graph: Graph) => boolean = () => false) {
  let modules: ReadonlySet<string> | undefined
  return (id: string, graph: Graph): boolean => {
    // The bundler's runtime has no importers, so the graph can't be explored from there.
    if (graph.getModuleInfo(id)?.importers.length) modules ??= findBaseModules(graph, id, isBase)
    return modules?.has(id) === true
  }
}
