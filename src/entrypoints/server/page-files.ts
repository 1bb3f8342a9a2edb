// Serves the built web app, so that a browser can display the served cluster.
import { createReadStream, statSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { extname, join, normalize, sep } from 'node:path'
import { send } from './responses.ts'

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.jpg': 'image/jpeg',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.mp4': 'video/mp4',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webm': 'video/webm',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
}

/** Shown while the web app is built on the first start of a fresh clone, which takes about half a minute. */
const BUILD_IN_PROGRESS_HTML = `<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="2"><title>Vitrine</title>
<p style="font: 18px system-ui; margin: 20vh auto; text-align: center">The page is being built…<br>正在构建页面……</p>`

/**
 * @param folder the folder of the built web app
 * @param path the URL-encoded path, relative to the app's URL
 */
export function sendPageFile(folder: string, path: string, response: ServerResponse): void {
  const file = resolveFile(folder, path)
  if (file === null && path === '')
    return send(response, 503, BUILD_IN_PROGRESS_HTML, undefined, {
      'content-type': CONTENT_TYPES['.html'] ?? '',
      'retry-after': '2',
    })
  if (file === null) return send(response, 404, `there is no ${path}\n`)
  response.writeHead(200, {
    'content-type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
    'x-content-type-options': 'nosniff',
    // An exam shows each task in a frame of the same origin.
    'content-security-policy': "frame-ancestors 'self'",
    'referrer-policy': 'no-referrer',
    'cache-control': 'no-cache',
  })
  createReadStream(file)
    .on('error', () => response.destroy())
    .pipe(response)
}

/** Returns null if the file doesn't exist or the path escapes the folder. */
function resolveFile(folder: string, path: string): string | null {
  try {
    const name = normalize(decodeURIComponent(path === '' ? 'index.html' : path))
    const file = join(folder, name)
    return file.startsWith(folder + sep) && statSync(file).isFile() ? file : null
  } catch {
    return null
  }
}
