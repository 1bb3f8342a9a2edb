// The interface to a remote cluster. The host of an attached session uses it, and doesn't know the transport.

import type { SessionCommand } from '../commands/commands.ts'
import type { OpenOptions } from '../protocol/calls.ts'
import type { HistoryNews, RemoteAnswer } from './attached-history.ts'

export interface RemoteCluster {
  /**
   * Resolves with the options that this cluster was opened with.
   * @param onNews called with each piece of its history, and with null when it has ended
   */
  attach(address: string, onNews: (news: HistoryNews | null) => void): Promise<OpenOptions>
  /** Rejects with `CommandError` if the cluster refuses the command. */
  perform(command: SessionCommand): Promise<RemoteAnswer>
}

/** Thrown by an action in an attached session. The host sends the command to the cluster, and repeats the call with its result. */
export class RemoteActionError extends Error {
  readonly command: SessionCommand
  constructor(command: SessionCommand) {
    super('this command belongs to a cluster that runs elsewhere')
    this.command = command
  }
}
