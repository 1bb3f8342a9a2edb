// The errors of expressions, as cel-go words them: with the line and a mark below the place.

export interface Mistake {
  readonly at: number
  readonly message: string
}

/** An expression that cannot be compiled. */
export class CompilationError extends Error {}

/** An expression that fails while it runs, such as `no such key: x`. */
export class EvaluationError extends Error {}

/** An expression that costs more than it may. */
export class CostError extends EvaluationError {
  constructor() {
    super('operation cancelled: actual cost limit exceeded')
  }
}

export const mistakesText = (text: string, mistakes: readonly Mistake[]): string =>
  [...mistakes]
    .sort((a, b) => a.at - b.at)
    .map((mistake) => mistakeText(text, mistake))
    .join('\n')

function mistakeText(text: string, { at, message }: Mistake): string {
  const before = text.slice(0, at)
  const start = before.lastIndexOf('\n') + 1
  const line = before.split('\n').length
  const column = [...text.slice(start, at)].length
  const [shown = ''] = text.slice(start).split('\n')
  const dots = [...text.slice(start, at)].map((one) => (one > '\u007f' ? '\uff0e' : '.')).join('')
  const mark = (text[at] ?? '') > '\u007f' ? '\uff3e' : '^'
  return `ERROR: <input>:${line}:${column + 1}: ${message}\n | ${shown.replaceAll('\t', ' ')}\n | ${dots}${mark}`
}
