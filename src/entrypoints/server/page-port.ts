// Chooses the port on which `npm start` and `vitrine open` serve the page. A browser keeps saved work by origin, so
// both use one fixed port, and share a server that is already running. They find each other through a folder of this
// installation, and send no request to a port that another program may own.

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'

export const DEFAULT_PAGE_PORT = 4173
/** The following ports are tried in order, so that the same conflict leads to the same origin each time. */
const PORT_COUNT = 20

/** @public `scripts/run/start.mjs` loads it at run time. */
export const isPortFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const probe = createServer()
    probe.once('error', () => resolve(false))
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)))
  })

const getMarker = (sharedFolder: string, port: number): string => join(sharedFolder, `port-${port}`)

/** Returns false if the installation is read-only. Other users can't read the file. */
export function writeSharedFile(sharedFolder: string, name: string, text: string): boolean {
  try {
    mkdirSync(sharedFolder, { recursive: true, mode: 0o700 })
    writeFileSync(join(sharedFolder, name), text, { mode: 0o600 })
    return true
  } catch {
    return false
  }
}

/** Lets later commands share this process's server. Returns a function that withdraws the offer. */
export function announceServer(sharedFolder: string, port: number): () => void {
  if (!writeSharedFile(sharedFolder, `port-${port}`, String(process.pid))) return () => {}
  return () => rmSync(getMarker(sharedFolder, port), { force: true })
}

function isAnnounced(sharedFolder: string, port: number): boolean {
  try {
    const pid = Number(readFileSync(getMarker(sharedFolder, port), 'utf8'))
    // Signal 0 only tests whether the process exists.
    return pid > 0 && process.kill(pid, 0)
  } catch {
    return false
  }
}

export interface PortChoice {
  /** 0 stands for any free port. */
  readonly port: number
  /** True if this installation already serves the page there. */
  readonly isRunning: boolean
}

/** @param sharedFolder null if the caller needs a server of its own */
export async function choosePagePort(
  sharedFolder: string | null,
  firstPort = DEFAULT_PAGE_PORT,
): Promise<PortChoice> {
  for (let port = firstPort; port < firstPort + PORT_COUNT; port++) {
    if (await isPortFree(port)) return { port, isRunning: false }
    if (sharedFolder !== null && isAnnounced(sharedFolder, port)) return { port, isRunning: true }
  }
  return { port: 0, isRunning: false }
}

export const describeOtherPort = (port: number): string =>
  `Port ${DEFAULT_PAGE_PORT} is in use, so Vitrine uses port ${port}. The browser keeps saved work and progress by port, so ` +
  `what you saved on port ${DEFAULT_PAGE_PORT} won't appear here. To get back to it, free that port and start again.`
