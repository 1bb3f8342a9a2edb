// A Vite plugin that makes each dynamic import in the worker download its chunk and that chunk's dependencies
// first, all at once. `src/entrypoints/worker/downloads.ts` explains why, and provides `downloadChunks`.

import type { Plugin, Rolldown } from 'vite'

type Chunks = Readonly<Record<string, Pick<Rolldown.RenderedChunk, 'imports'>>>

/** Returns the given chunks and their transitive static imports. */
function withImports(chunks: Chunks, fileNames: readonly string[]): ReadonlySet<string> {
  const closure = new Set(fileNames)
  // The loop also visits the chunks that are added meanwhile.
  for (const fileName of closure)
    for (const imported of chunks[fileName]?.imports ?? []) closure.add(imported)
  return closure
}

const toRelativePath = (fileName: string): string => fileName.replace(/^.*\//, './')

export const chunkDownloads: Plugin = {
  name: 'vitrine:chunk-downloads',
  renderChunk(source, chunk, _options, { chunks }) {
    const entries = Object.keys(chunks).filter((fileName) => chunks[fileName]?.isEntry)
    const loadedChunks = withImports(chunks, [chunk.fileName, ...entries])
    let code = source
    for (const imported of new Set(chunk.dynamicImports)) {
      const paths = [...withImports(chunks, [imported])]
        .filter((name) => !loadedChunks.has(name))
        .map(toRelativePath)
      if (paths.length === 0) continue
      const expression = `import("${toRelativePath(imported)}")`
      if (!code.includes(expression)) this.error(`${chunk.fileName} doesn't contain ${expression}.`)
      const download = `globalThis.downloadChunks(${JSON.stringify(paths)}, import.meta.url)`
      code = code.replaceAll(expression, () => `${download}.then(() => ${expression})`)
    }
    return { code, map: null }
  },
}
