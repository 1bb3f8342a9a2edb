// `vitrine open` serves the page on the loopback interface to show a share link, a history file or a scenario
// file in a browser.

import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { CommandError } from '../../session/input/command-error.ts'
import { HISTORY_FILE_PREFIX } from '../../session/protocol/calls.ts'
import { ScenarioError } from '../../session/scenarios/scenario-error.ts'
import { parseScenario } from '../../session/scenarios/scenario-file.ts'
import { readCompressedLink } from '../../session/share-links/compressed-link.ts'
import { readHistory, readSharedSession } from '../../session/share-links/read-link.ts'
import { COMPRESSED_LINK_PREFIX } from '../../session/share-links/write-link.ts'
import { DEFAULT_PAGE_PORT, describeOtherPort } from '../server/page-port.ts'
import type { PageContent, PageServer } from '../server/page-server.ts'
import { serveOnUsualPort, servePage } from '../server/page-server.ts'
import { readNamedFile } from '../user-files/user-files.ts'
import type { Command } from './command.ts'
import { readArguments, readInteger, UsageError } from './command.ts'

/** A longer argument is assumed to be a link. */
const MAX_PATH_LENGTH = 1_000
/** Captures the payload of a share link, with or without the URL before its `#`. */
const LINK_PATTERN = /^(?:[^\s#]*#)?(~?[\w-]{24,})\s*$/

export const open: Command = {
  name: 'open',
  summary: 'Open a share link, history file or scenario in a browser',
  help: `Usage: vitrine open LINK|FILE [OPTIONS]

Open a saved session or a scenario in your browser. The command prints the URL and serves Vitrine on 127.0.0.1 until
you press Ctrl+C. The browser keeps saved work by port, so the command shares a running Vitrine's port. If another
program has that port, it uses the next free one and says so.

Arguments:
  LINK  Share link, either a full URL or the value returned by cluster.link()
  FILE  History file (such as the attachment of a failed test), scenario file, or text file that contains a link

Examples:
  # Preview your own lesson
  vitrine open lesson.yaml

Options:
  --port PORT   Port to listen on (default: ${DEFAULT_PAGE_PORT}, as for "npm start"; 0 for any free port)
  --no-browser  Print the URL without opening a browser

Exit codes:
  0  The server shut down normally
  2  Invalid usage or input`,

  async run(args, terminal) {
    const { values, positionals } = readArguments(args, {
      port: { type: 'string' },
      'no-browser': { type: 'boolean' },
    })
    const [input, extra] = positionals
    if (input === undefined) throw new UsageError('specify a link or a file to open')
    if (extra !== undefined) throw new UsageError(`unexpected argument "${extra}"`)
    const content = readPageContent(input)
    const server = await serve(content, values.port)
    if (values.port === undefined && server.port !== DEFAULT_PAGE_PORT)
      terminal.printError(describeOtherPort(server.port))
    terminal.print(server.address)
    if (values['no-browser'] !== true) openBrowser(server.shortUrl)
    await new Promise((resolve) => {
      process.once('SIGINT', resolve)
      process.once('SIGTERM', resolve)
      process.once('SIGHUP', resolve)
    })
    await server.close()
    return 0
  },
}

function serve(content: PageContent, portOption: string | undefined): Promise<PageServer> {
  const { VITRINE_PAGE: folder = '', VITRINE_SHARED_FOLDER: sharedFolder = '' } = process.env
  if (portOption === undefined) return serveOnUsualPort(folder, content, sharedFolder)
  const port = readInteger('--port', portOption, 0, 65_535)
  return servePage(folder, content, port).catch((error: Error) => {
    throw new UsageError(`--port ${port}: ${error.message}`)
  })
}

/** Validates the input before serving it, so that errors appear in the terminal. */
function readPageContent(input: string): PageContent {
  const isFile = input.length < MAX_PATH_LENGTH && existsSync(input)
  try {
    const text = isFile ? readNamedFile(input) : input
    const [, link] = LINK_PATTERN.exec(text) ?? []
    if (link !== undefined) {
      const { scenario } = link.startsWith(COMPRESSED_LINK_PREFIX)
        ? readCompressedLink(link)
        : readSharedSession(link)
      return { link, scenario }
    }
    if (!isFile) throw new UsageError(`"${input.slice(0, 80)}" is neither a file nor a link`)
    if (text.startsWith(HISTORY_FILE_PREFIX)) readHistory(text)
    else parseScenario(text)
    return { file: text }
  } catch (error) {
    const isInvalidInput = error instanceof CommandError || error instanceof ScenarioError
    const isSystemError = error instanceof Error && 'code' in error
    if (!isInvalidInput && !isSystemError) throw error
    throw new UsageError(`${isFile ? `${input}: ` : ''}${error.message}`)
  }
}

/** Ignores errors such as a missing browser, because the URL has already been printed. */
function openBrowser(url: string): void {
  let program = 'xdg-open'
  if (process.platform === 'darwin') program = 'open'
  else if (process.platform === 'win32') program = 'explorer'
  spawn(program, [url], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
