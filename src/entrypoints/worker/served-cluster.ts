// Connects the page to the cluster of the `vitrine serve` process that served it.

import type { HistoryUpdate, RemoteResponse } from '../../session/attached/attached-history.ts'
import type { RemoteCluster } from '../../session/attached/remote-cluster.ts'
import { CommandError } from '../../session/input/command-error.ts'
import type { CallError, OpenOptions } from '../../session/protocol/calls.ts'

export class ServedCluster implements RemoteCluster {
  private address = ''

  /**
   * Subscribes to the server's history and returns the options for opening the same cluster locally.
   * @param address the URL of the server's control API
   * @param onUpdate receives null when the stream ends
   */
  async attach(address: string, onUpdate: (update: HistoryUpdate | null) => void): Promise<OpenOptions> {
    this.address = address
    const lines = readLines(await fetch(`${address}/history`))
    const { value: optionsLine } = await lines.next()
    if (optionsLine === undefined) throw new CommandError('NotThere', `${address} has no history`)
    // Wait for the first update, so that the first frame includes all commands so far.
    const firstUpdate = await lines.next()
    if (firstUpdate.value !== undefined) onUpdate(JSON.parse(firstUpdate.value) as HistoryUpdate)
    this.streamUpdates(lines, onUpdate)
    return JSON.parse(optionsLine) as OpenOptions
  }

  /** Sends a command to the server, which executes it. Throws a `CommandError` if it is rejected. */
  async perform(command: object): Promise<RemoteResponse> {
    const response = await fetch(`${this.address}/acts`, { method: 'POST', body: JSON.stringify(command) })
    const body: unknown = await response.json()
    if (response.ok) return body as RemoteResponse
    const { code, message, texts } = body as CallError
    throw new CommandError(code, texts ?? message)
  }

  private async streamUpdates(
    lines: AsyncGenerator<string>,
    onUpdate: (update: HistoryUpdate | null) => void,
  ): Promise<void> {
    try {
      for await (const line of lines) onUpdate(JSON.parse(line) as HistoryUpdate)
    } catch {
      // An error means that the server has exited, so treat it as the end of the stream.
    }
    onUpdate(null)
  }
}

async function* readLines(response: Response): AsyncGenerator<string> {
  if (!response.ok || response.body === null)
    throw new CommandError('NotThere', `${response.url}: ${response.status}`)
  let partialLine = ''
  // Safari doesn't support `for await` on a `ReadableStream`.
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      const lines = (partialLine + chunk.value).split('\n')
      partialLine = lines.pop() ?? ''
      yield* lines
    }
  } finally {
    await reader.cancel()
  }
}
