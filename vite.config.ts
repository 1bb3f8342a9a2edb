// How the page is built: from any sub-path (`base: './'`), with the simulation in a module worker.

import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'
import { defineConfig } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'
import { contentSecurityMeta, securityHeaders } from './scripts/build/content-security.mjs'
import { COURSE } from './scripts/build/course/page-frame.ts'
import { staticPages } from './scripts/build/course/static-pages.ts'
import { earlyStage } from './scripts/build/early-stage.ts'
import { pageChunks } from './scripts/build/page-chunks.ts'
import { scenarioModules } from './scripts/build/scenario-modules.ts'
import { listExercises } from './scripts/build/serve-exercises.mjs'
import { sourcePlugins } from './scripts/build/source-plugins.ts'

/** What comes with zooming and is of no use here. */
const standIns = {
  'd3-interpolate': fileURLToPath(new URL('src/ui/diagram/d3-stubs/interpolate.ts', import.meta.url)),
  'd3-transition': fileURLToPath(new URL('src/ui/diagram/d3-stubs/transition.ts', import.meta.url)),
  // Its variant for browsers needs a document, and a worker has none.
  'decode-named-character-reference': fileURLToPath(import.meta.resolve('decode-named-character-reference')),
}

/** Only in the build: the development server needs inline scripts for hot reloading. */
const contentSecurity: Plugin = {
  name: 'vitrine:content-security',
  apply: 'build',
  transformIndexHtml: () => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityMeta },
      injectTo: 'head-prepend',
    },
  ],
}

/** Assets have a hash of their content in their names, so a browser keeps them, and what it compiled from them. */
const keptAssets: Plugin = {
  name: 'vitrine:kept-assets',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/assets', (_request, response, next) => {
      response.setHeader('Cache-Control', 'public, max-age=31536000, immutable')
      next()
    })
  },
}

/** The page can be installed, and works without a network: src/hosts/page/offline/ says how. */
const offline = VitePWA({
  strategies: 'injectManifest',
  srcDir: 'src/hosts/page/offline',
  filename: 'service-worker.ts',
  injectRegister: false,
  injectManifest: {
    // The page registers a classic script. The plugin builds its default, a module, with an option that Vite has deprecated.
    rollupFormat: 'iife',
    globPatterns: ['**/*.{html,js,css,svg,png,woff2}', 'practice/**/*'],
    // The static pages repeat what the live page has, and their pictures are large.
    globIgnores: [`${COURSE}/**`],
    // The simulation is one large file.
    maximumFileSizeToCacheInBytes: 8_000_000,
  },
  manifest: {
    name: 'Vitrine: a Kubernetes cluster under glass',
    short_name: 'Vitrine',
    start_url: './',
    scope: './',
    display: 'standalone',
    background_color: '#f6f5f0',
    theme_color: '#f6f5f0',
    icons: [
      { src: 'icon-192.png', sizes: '192x192', type: 'image/png' },
      { src: 'icon-512.png', sizes: '512x512', type: 'image/png' },
      { src: 'icon-maskable-512.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
    ],
  },
})

/** The simulation begins with one file instead of forty: each costs some milliseconds, and the first picture waits for them. */
const codeSplitting = { groups: [{ name: 'simulation', tags: ['$initial' as const] }] }

export default defineConfig({
  base: './',
  // A path that does not exist answers 404 instead of the page, so that a broken link is seen.
  appType: 'mpa',
  plugins: [
    sourcePlugins(),
    contentSecurity,
    earlyStage,
    listExercises('practice'),
    staticPages(),
    keptAssets,
    offline,
  ],
  worker: {
    format: 'es',
    plugins: () => [scenarioModules()],
    rolldownOptions: { output: { codeSplitting } },
  },
  resolve: { alias: standIns },
  build: {
    target: 'es2023',
    // Fonts as data: URIs would be refused by the policy, and cannot be cached on their own.
    assetsInlineLimit: 0,
    // The budget in scripts/lint/bundle-size.ts measures what matters; a second, cruder limit only adds noise.
    chunkSizeWarningLimit: 2000,
    reportCompressedSize: false,
    rolldownOptions: {
      // On a slow machine the bundler would tell a newcomer, at length, that plugins take time.
      checks: { pluginTimings: false },
      output: {
        codeSplitting: pageChunks,
        // So that scripts/lint/bundle-size.ts can count them.
        chunkFileNames: ({ facadeModuleId }) =>
          `assets/${facadeModuleId?.endsWith('?first-frame') ? 'first-frame-' : ''}[name]-[hash].js`,
      },
      // What React makes of a component is not needed where the component is not: React Flow has several that are not used here.
      treeshake: { manualPureFunctions: ['memo', 'forwardRef', 'createContext'] },
    },
  },
  preview: { host: '127.0.0.1', port: 4173, headers: securityHeaders },
  server: { host: '127.0.0.1' },
})
