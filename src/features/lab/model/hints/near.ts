// Finds the probable meaning of a misspelt word.
import { distance } from '../../../../cluster/api/edit-distance.ts'

/** The number of typing errors. Swapped letters are the most frequent one, and count as one. */
const typos = (typed: string, meant: string): number =>
  sorted(typed) === sorted(meant) ? Math.min(1, distance(typed, meant)) : distance(typed, meant)

const sorted = (word: string): string => [...word].sort().join('')

const maxTypos = ({ length }: string): number => (length < 2 ? 0 : length < 6 ? 1 : length < 10 ? 2 : 3)

/** `node-7` is not a typing error of `node-3`. */
function isNumberedOtherwise(typed: string, name: string): boolean {
  const [mine, its] = [typed, name].map((word) => word.replace(/\D/g, ''))
  return mine !== '' && its !== '' && mine !== its
}

const ROWS = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm']

/** True if the keys are next to each other. */
const areNeighbours = (one: string, other: string): boolean =>
  ROWS.some(
    (row) =>
      row.includes(one) && row.includes(other) && Math.abs(row.indexOf(one) - row.indexOf(other)) === 1,
  )

/** `see` is not a typing error of `set`: in such short words, one letter makes another word. */
function isAnotherWord(typed: string, name: string): boolean {
  if (typed.length > SHORT || typed.length !== name.length || sorted(typed) === sorted(name)) return false
  return [...typed].some(
    (letter, at) => letter !== name.charAt(at) && !areNeighbours(letter, name.charAt(at)),
  )
}
const SHORT = 3

/** Returns null if no name is similar. */
export function nearest(word: string, names: Iterable<string>): string | null {
  const typed = word.toLowerCase().replaceAll('_', '-')
  let best: string | null = null
  let least = maxTypos(typed) + 1
  for (const name of names) {
    if (isNumberedOtherwise(typed, name) || isAnotherWord(typed, name.toLowerCase())) continue
    // A wrong first letter is rare, so it counts more.
    const count =
      typos(typed, name.toLowerCase()) + (name.charAt(0).toLowerCase() === typed.charAt(0) ? 0 : 0.5)
    if (count >= least) continue
    best = name
    least = count
  }
  return best
}
