// The command that shows why a packet took a hop, with the rows that the command printed at that moment.

export interface EvidenceRow {
  readonly text: string
  /** False for the other rows of a table, and for tcpdump's, which only observe. */
  readonly decides: boolean
  /** The part of `text` that matters. */
  readonly highlight?: string
}

export interface Evidence {
  /** The computer whose tables the command shows. A Pod's name has no namespace, and the user's name is empty. */
  readonly where: { readonly kind: 'machine' | 'pod' | 'user'; readonly name: string }
  /** The command as one would type it there. */
  readonly command: string
  /** The complete line for the lab's terminal, with `ssh` or `kubectl exec` in front. */
  readonly line: string
  /** Empty: the command prints nothing, and that is the reason. */
  readonly rows: readonly EvidenceRow[]
  /** The writer of the deciding row, and the time in microseconds if it is known. */
  readonly writer?: { readonly name: string; readonly at: number | null }
}
