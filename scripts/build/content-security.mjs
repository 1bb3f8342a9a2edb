// The Content-Security-Policy of the page. The preview server sends it as a header, and the build writes it into
// index.html as well, so that any static host gives the same protection: nothing is loaded from elsewhere.

const directives = {
  'default-src': "'none'",
  // jq is a program in WebAssembly. This allows no text to become code.
  'script-src': "'self' 'wasm-unsafe-eval'",
  'worker-src': "'self'",
  // The tasks of an exam.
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
const written = (policy) =>
  Object.entries(policy)
    .map(([name, sources]) => `${name} ${sources}`)
    .join('; ')

/**
 * Other sites may put the page into a frame, so there is no frame-ancestors here or in the header. The page has no accounts,
 * and no secrets that a click could reveal.
 */
export const contentSecurityMeta = written(directives)

export const securityHeaders = {
  'Content-Security-Policy': contentSecurityMeta,
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
}
