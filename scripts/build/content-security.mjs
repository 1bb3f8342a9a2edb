// The page's Content-Security-Policy, which blocks all third-party resources. The preview server sends it as
// a header, and the build also writes it into index.html so that it applies on any static host. The
// single-file build has a stricter policy that even blocks connections to its own server.

import { createHash } from 'node:crypto'
import { BROWSER_CHECK_SCRIPT } from './browser-support.mjs'

/** @param {string} script the text of an inline script */
const toHashSource = (script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`

/**
 * Explains why the page hasn't started. Browsers don't load the modules of index.html over `file:`, so it links to the
 * single-file build there. Otherwise a download has failed: that of the entry, or one that `main.tsx` reports.
 */
export const NOT_STARTED_SCRIPT = `if (location.protocol === 'file:') {
  const note = document.getElementById('from-disk')
  for (const link of note.querySelectorAll('a')) link.href += location.search + location.hash
  note.hidden = false
} else addEventListener('error', ({ target }) => {
  if (target.tagName !== 'SCRIPT' && target.id !== 'root') return
  const note = document.getElementById('not-downloaded')
  note.querySelector('button').onclick = window.ononline = () => location.reload()
  note.hidden = false
}, true)`

const directives = {
  'default-src': "'none'",
  // jq runs as WebAssembly. 'wasm-unsafe-eval' does not permit evaluating strings as code.
  'script-src': `'self' 'wasm-unsafe-eval' ${toHashSource(NOT_STARTED_SCRIPT)} ${toHashSource(BROWSER_CHECK_SCRIPT)}`,
  'worker-src': "'self'",
  // Exam tasks are shown in frames.
  'frame-src': "'self'",
  'style-src': "'self' 'unsafe-inline'",
  'img-src': "'self' data: blob:",
  'media-src': "'self' blob:",
  'font-src': "'self'",
  'connect-src': "'self'",
  'manifest-src': "'self'",
  'base-uri': "'none'",
  'form-action': "'none'",
}

/** @param {Record<string, string>} policy */
const formatPolicy = (policy) =>
  Object.entries(policy)
    .map(([name, sources]) => `${name} ${sources}`)
    .join('; ')

/**
 * `frame-ancestors` is omitted here and in the header so that other sites can embed the page. The page has no
 * accounts or secrets that clickjacking could expose.
 */
export const contentSecurityMeta = formatPolicy(directives)

/** @param {readonly string[]} scripts the texts of the only scripts that may run */
export const buildSingleFilePolicy = (scripts) =>
  formatPolicy({
    ...directives,
    'script-src': `'wasm-unsafe-eval' ${scripts.map(toHashSource).join(' ')}`,
    'worker-src': 'blob:',
    // 'self' does not match `file:` URLs in every browser.
    'frame-src': "'self' file:",
    'style-src': "'unsafe-inline'",
    'img-src': 'data: blob:',
    'media-src': 'blob:',
    'font-src': 'data:',
    // Image export fetches the fonts.
    'connect-src': 'data:',
    'manifest-src': "'none'",
  })

export const securityHeaders = {
  'Content-Security-Policy': contentSecurityMeta,
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
}
