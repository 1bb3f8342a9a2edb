// The hints and solutions that the reader has opened since the page loaded. The handed-in result reports them to the teacher.

const hints = new Set<string>()
const solutions = new Set<string>()

/** @param text of the hint, so that nothing counts twice */
export const noteHint = (text: string): void => {
  hints.add(text)
}

export const noteSolution = (lines: string): void => {
  solutions.add(lines)
}

export const helpOpened = () => ({ help: hints.size, sawSolution: solutions.size > 0 })
