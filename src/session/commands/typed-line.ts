// A line as a person would type it: lines of a lesson may leave out the word kubectl.
import { isCommand } from '../../tools/kubectl/command-line.ts'

export const asTyped = (line: string): string =>
  isCommand(line.trim().split(/\s/, 1)[0] ?? '') ? `kubectl ${line.trim()}` : line.trim()
