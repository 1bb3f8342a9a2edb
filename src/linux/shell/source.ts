// The text that a shell reads its commands from, and the lines that messages name.

export interface Source {
  /** The text that the positions of the commands refer to. */
  readonly text: string
  /** The number of its first line. */
  readonly line: number
  /** The name of the file, for messages. Absent: the script itself. */
  readonly file?: string
}

export function lineAt({ text, line }: Source, position: number): number {
  let lines = line
  for (let at = text.indexOf('\n'); at >= 0 && at < position; at = text.indexOf('\n', at + 1)) lines++
  return lines
}

/** A part of a source that can stand alone, as a function's body does. */
export const partOf = (source: Source, start: number, end: number): Source => ({
  ...source,
  text: source.text.slice(start, end),
  line: lineAt(source, start),
})
