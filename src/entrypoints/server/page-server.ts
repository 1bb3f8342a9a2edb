// Serves the web app without a cluster, to open one share link or file that the browser then replays. A second command
// leaves its link or file in the folder that `page-port.ts` describes, from which the running server serves it.

import { randomUUID } from 'node:crypto'
import { rmSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { Listener } from './listener.ts'
import { getRejectionReason } from './loopback.ts'
import { sendPageFile } from './page-files.ts'
import { announceServer, choosePagePort, writeSharedFile } from './page-port.ts'
import { send } from './responses.ts'

export type PageContent = { readonly link: string; readonly scenario: string } | { readonly file: string }

export interface PageServer {
  readonly port: number
  /** The URL that opens the content. */
  readonly address: string
  /** Redirects to `address`, which can exceed the length limit for command-line arguments. */
  readonly shortUrl: string
  close(): Promise<void>
}

const FILE_PATH = 'opened.txt'
const REDIRECT_PATH = 'open'
const SHARED_PATH = /^\/opened\/([\da-f-]{36}\.(?:txt|html))$/
const TAKEOVER_INTERVAL_MILLIS = 500

const toUrlSuffix = (content: PageContent, filePath: string): string =>
  'file' in content
    ? `?file=${filePath}`
    : `?scenario=${encodeURIComponent(content.scenario)}#${content.link}`

/**
 * Returns false unless the request is for a file that another command has left in the shared folder.
 * @public `scripts/run/start.mjs` loads it at run time.
 */
export function sendSharedFile(
  sharedFolder: string,
  request: IncomingMessage,
  response: ServerResponse,
): boolean {
  const [, name] = SHARED_PATH.exec(request.url ?? '') ?? []
  if (name === undefined) return false
  const rejection = getRejectionReason(request)
  if (rejection === null) sendPageFile(sharedFolder, name, response)
  else send(response, 403, `${rejection}\n`)
  return true
}

/**
 * Starts the server. Rejects if the port is in use.
 * @param folder the folder of the built web app
 * @param port the port to listen on, or 0 for any free port
 * @param sharedFolder lets other commands use this server
 */
export async function servePage(
  folder: string,
  content: PageContent,
  port: number,
  sharedFolder?: string,
): Promise<PageServer> {
  const urlSuffix = toUrlSuffix(content, FILE_PATH)
  const server = createServer((request, response) => {
    if (sharedFolder !== undefined && sendSharedFile(sharedFolder, request, response)) return
    const rejection = getRejectionReason(request)
    const path = (request.url ?? '').slice(1).replace(/\?.*/, '')
    if (rejection !== null) send(response, 403, `${rejection}\n`)
    else if (path === REDIRECT_PATH) response.writeHead(302, { location: `/${urlSuffix}` }).end()
    else if (path === FILE_PATH && 'file' in content) send(response, 200, content.file)
    else sendPageFile(folder, path, response)
  })
  const listener = new Listener(server, null)
  await listener.open(port, '127.0.0.1')
  const origin = `http://127.0.0.1:${listener.port}`
  const withdraw = sharedFolder === undefined ? undefined : announceServer(sharedFolder, listener.port)
  return {
    port: listener.port,
    address: `${origin}/${urlSuffix}`,
    shortUrl: `${origin}/${REDIRECT_PATH}`,
    close() {
      withdraw?.()
      return listener.close()
    },
  }
}

/**
 * Shows the content through the server that is running on `port`, and takes the port over if that server stops.
 * Returns null if the content can't be passed on.
 */
function joinServer(
  folder: string,
  content: PageContent,
  port: number,
  sharedFolder: string,
): PageServer | null {
  const name = `${randomUUID()}.${'file' in content ? 'txt' : 'html'}`
  const urlSuffix = toUrlSuffix(content, `opened/${name}`)
  const text = 'file' in content ? content.file : `<meta http-equiv="refresh" content="0; url=/${urlSuffix}">`
  if (!writeSharedFile(sharedFolder, name, text)) return null
  let takeover: Promise<PageServer | null> = Promise.resolve(null)
  const timer = setInterval(() => {
    takeover = takeover.then(
      (server) => server ?? servePage(folder, content, port, sharedFolder).catch(() => null),
    )
  }, TAKEOVER_INTERVAL_MILLIS)
  const origin = `http://127.0.0.1:${port}`
  return {
    port,
    address: `${origin}/${urlSuffix}`,
    shortUrl: `${origin}/${'file' in content ? urlSuffix : `opened/${name}`}`,
    async close() {
      clearInterval(timer)
      rmSync(join(sharedFolder, name), { force: true })
      await (await takeover)?.close()
    },
  }
}

/** Like `servePage`, on the port where the browser has the user's saved work if that is possible. */
export async function serveOnUsualPort(
  folder: string,
  content: PageContent,
  sharedFolder: string,
  firstPort?: number,
): Promise<PageServer> {
  const { port, isRunning } = await choosePagePort(sharedFolder, firstPort)
  const joined = isRunning ? joinServer(folder, content, port, sharedFolder) : null
  // Another command may have taken the port since it was chosen.
  return joined ?? servePage(folder, content, port, sharedFolder).catch(() => servePage(folder, content, 0))
}
