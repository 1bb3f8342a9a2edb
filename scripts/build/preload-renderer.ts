// A Vite plugin that preloads the chunk with React DOM. It is still downloading when the smaller entry starts
// the worker and requests the page's code, so the network isn't idle between the two rounds of requests.

import type { Plugin } from 'vite'

const RENDERER = '/src/entrypoints/page/render.tsx'

export const preloadRenderer: Plugin = {
  name: 'vitrine:preload-renderer',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {} }) {
      const chunk = Object.values(bundle)
        .filter((file) => file.type === 'chunk')
        .find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(RENDERER)))
      if (chunk === undefined) throw new Error(`No chunk contains ${RENDERER}.`)
      return [chunk.fileName, ...chunk.imports]
        .filter((name) => !html.includes(name))
        .map((name) => ({
          tag: 'link',
          attrs: { rel: 'modulepreload', crossorigin: true, href: `./${name}` },
          injectTo: 'head',
        }))
    },
  },
}
