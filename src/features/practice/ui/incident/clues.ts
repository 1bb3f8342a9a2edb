// Finds the lines of a command's output that reveal an incident's root cause. The same text often appears
// for healthy objects too, so a line must also be about the object at fault.

import type { IncidentCause } from '../../../../session/protocol/views.ts'

type Clue = Pick<IncidentCause, 'look' | 'shows' | 'subject'>

/** An object's name in the output of `describe` or `get -o yaml`. */
const OBJECT_NAME = /^(?:Name:| {2,4}name:) +(\S+)/
const NAMESPACE_FLAG = /\s(?:-n|--namespace)[ =]*\S+/

const splitWords = (text: string): readonly string[] => text.trim().split(/\s+/)

/** Returns the indexes of the lines of `output` that reveal the cause. */
export function findClueLines({ shows, subject }: Clue, command: string, output: string): readonly number[] {
  // A Pod's or a ReplicaSet's name starts with its owner's, and may follow a kind, as in `pod/shop-0`.
  const isSubject = (word = ''): boolean =>
    word.split('/').some((name) => name === subject || name.startsWith(`${subject}-`))
  // A table of all namespaces starts with a NAMESPACE column.
  const nameColumn = /\s(?:-A|--all-namespaces)\b/.test(command) ? 1 : 0
  const [commandBeforePipe = ''] = command.split('|')
  const namesSubject = splitWords(commandBeforePipe.replace(NAMESPACE_FLAG, '')).some(isSubject)
  const lines = output.split('\n')
  const isAboutSubject = (line: string, index: number): boolean => {
    const heading = lines
      .slice(0, index)
      .findLast((above) => OBJECT_NAME.test(above) || above.startsWith('NAME'))
    const objectName = OBJECT_NAME.exec(heading ?? '')?.[1]
    return isSubject(objectName ?? splitWords(line)[nameColumn]) || (heading === undefined && namesSubject)
  }
  return lines.flatMap((line, index) =>
    line.includes(shows) && (subject === undefined || isAboutSubject(line, index)) ? index : [],
  )
}

/** The author's own command counts even without a line to highlight, because the clue may be a missing object. */
export function revealsCause(clue: Clue, command: string, output: string): boolean {
  const toSortedArgs = (line: string): string => splitWords(line).slice(1).sort().join(' ')
  const isAuthorsCommand = toSortedArgs(command) === toSortedArgs(clue.look) && output.includes(clue.shows)
  return isAuthorsCommand || findClueLines(clue, command, output).length > 0
}
