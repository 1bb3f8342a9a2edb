// Configures the three build modes. The default builds a site that works under any base path and includes
// `vitrine.html`. `single-file` builds only that file. `quick` omits the lessons' precomputed first frames,
// and leaves the single file and the static pages for its preview server to generate on demand.

import { fileURLToPath } from 'node:url'
import type { Plugin, UserConfig } from 'vite'
import { defineConfig, mergeConfig } from 'vite'
import { BROWSER_CHECK_HTML } from './scripts/build/browser-support.mjs'
import { chunkDownloads } from './scripts/build/chunk-downloads.ts'
import {
  contentSecurityMeta,
  NOT_STARTED_SCRIPT,
  securityHeaders,
} from './scripts/build/content-security.mjs'
import { staticPages } from './scripts/build/course/static-pages.ts'
import { createLicensePlugins, FONT_PACKAGES } from './scripts/build/licenses.ts'
import { offline } from './scripts/build/offline.ts'
import { createPageChunks } from './scripts/build/page-chunks.ts'
import { preloadRenderer } from './scripts/build/preload-renderer.ts'
import { scenarioModules } from './scripts/build/scenario-modules.ts'
import { listExercises } from './scripts/build/serve-exercises.mjs'
import { offerSingleFile, packSingleFile, SINGLE_FILE_MODE } from './scripts/build/single-file/plugin.ts'
import { sourcePlugins } from './scripts/build/source-plugins.ts'
import { createWorkerChunks, forbidEntryImports } from './scripts/build/worker-chunks.ts'
import { PAGE_SCRIPT, PAGE_STYLES } from './src/entrypoints/page/single-file/parts.ts'
import { PACKED_WORKER } from './src/ui/store/page-files.ts'

/** The d3 aliases replace unused dependencies of the zoom library with stubs. */
const moduleAliases = {
  'd3-interpolate': fileURLToPath(new URL('src/ui/drawing/diagram/d3-stubs/interpolate.ts', import.meta.url)),
  'd3-transition': fileURLToPath(new URL('src/ui/drawing/diagram/d3-stubs/transition.ts', import.meta.url)),
  // Use the Node.js build, because the browser build needs `document`, which workers don't have.
  'decode-named-character-reference': fileURLToPath(import.meta.resolve('decode-named-character-reference')),
}

/**
 * Adds the Content Security Policy to builds only, because the development server needs inline scripts for
 * hot reloading.
 */
const contentSecurity: Plugin = {
  name: 'vitrine:content-security',
  apply: 'build',
  transformIndexHtml: () => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityMeta },
      injectTo: 'head-prepend',
    },
    { tag: 'script', children: NOT_STARTED_SCRIPT, injectTo: 'body' },
  ],
}

const browserCheck: Plugin = {
  name: 'vitrine:browser-check',
  transformIndexHtml: (html) => html.replace('</body>', `${BROWSER_CHECK_HTML}\n</body>`),
}

/**
 * Asset names contain a content hash, so the browser can cache the files and their compiled code
 * indefinitely.
 */
const immutableAssets: Plugin = {
  name: 'vitrine:kept-assets',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/assets', (_request, response, next) => {
      response.setHeader('Cache-Control', 'public, max-age=31536000, immutable')
      next()
    })
  },
}

const licenses = createLicensePlugins(FONT_PACKAGES)

/** Suppresses the lengthy plugin timing warning that appears on slow machines. */
const checks = { pluginTimings: false }

const commonConfig: UserConfig = {
  base: './',
  plugins: [licenses.main],
  worker: {
    plugins: () => [scenarioModules(), forbidEntryImports, chunkDownloads, licenses.worker],
    rolldownOptions: { checks },
  },
  resolve: { alias: moduleAliases },
  build: {
    target: 'es2023',
    // e2e/downloads.spec.ts limits what each page downloads, so Vite's coarser warning is redundant.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    reportCompressedSize: false,
    rolldownOptions: {
      checks,
      // Mark React's wrapper functions as pure, so that unused React Flow components are tree-shaken.
      treeshake: { manualPureFunctions: ['memo', 'forwardRef', 'createContext'] },
    },
  },
}

const createSiteConfig = (isComplete: boolean): UserConfig => ({
  // Return 404 for unknown paths instead of falling back to the page, so that broken links are noticed.
  appType: 'mpa',
  plugins: [
    sourcePlugins({ hasFirstFrames: isComplete }),
    contentSecurity,
    browserCheck,
    preloadRenderer,
    listExercises(),
    staticPages(isComplete),
    immutableAssets,
    offline,
    offerSingleFile(isComplete),
  ],
  worker: { format: 'es', rolldownOptions: { output: { codeSplitting: createWorkerChunks() } } },
  build: {
    // Don't inline assets: the Content Security Policy blocks data: URI fonts, and they can't be cached
    // separately.
    assetsInlineLimit: 0,
    rolldownOptions: {
      output: {
        codeSplitting: createPageChunks(),
      },
    },
  },
  // With CORS, responses vary by `Origin`, so an import wouldn't reuse the file that the worker has fetched.
  preview: { host: '127.0.0.1', port: 4173, cors: false, headers: securityHeaders },
  server: { host: '127.0.0.1' },
})

/**
 * Builds one page script, one worker script, and one stylesheet with inlined fonts. Lazy modules are still
 * evaluated on first import.
 */
const createSingleFileConfig = (): UserConfig => ({
  plugins: [sourcePlugins(), packSingleFile()],
  worker: {
    format: 'iife',
    rolldownOptions: { output: { codeSplitting: false, entryFileNames: PACKED_WORKER } },
  },
  build: {
    write: false,
    assetsInlineLimit: Number.POSITIVE_INFINITY,
    cssCodeSplit: false,
    modulePreload: false,
    rolldownOptions: {
      input: 'src/entrypoints/page/main.tsx',
      output: { codeSplitting: false, entryFileNames: PAGE_SCRIPT, assetFileNames: PAGE_STYLES },
    },
  },
})

export default defineConfig(({ mode }) =>
  mergeConfig(
    commonConfig,
    mode === SINGLE_FILE_MODE ? createSingleFileConfig() : createSiteConfig(mode !== 'quick'),
  ),
)
