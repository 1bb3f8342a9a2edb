// Parses command-line options like getopt: `-rf`, `-n 5`, `-n5`, `--lines=5`, and `--` to end the options.

export interface Options {
  has(name: string): boolean
  /** The last value of an option that takes one. */
  get(name: string): string | undefined
  all(name: string): readonly string[]
  readonly operands: readonly string[]
  /** The first unrecognized option, or an empty string. */
  readonly unknown: string
  /** getopt's message for the first invalid option, or an empty string. */
  readonly error: string
}

/**
 * @param shortOptions a getopt optstring: `rn:i::` is `-r`, `-n` with a value, and `-i` with an optional
 * attached value
 * @param longOptions maps each long name to its letter. An option without a letter maps to a longer key such
 * as `retry:`, where the colon means that it takes a value
 * @param longOnlyLetters letters that serve as keys of long options but aren't accepted as short options
 */
export function parseOptions(
  args: readonly string[],
  shortOptions: string,
  longOptions: Readonly<Record<string, string>> = {},
  longOnlyLetters = '',
): Options {
  const parsedOptions: (readonly [letter: string, value: string])[] = []
  const operands: string[] = []
  let unknown = ''
  let error = ''
  const requiresValue = (letter: string): boolean => {
    const optstring = `${shortOptions} ${longOnlyLetters}`
    return optstring.includes(`${letter}:`) && !optstring.includes(`${letter}::`)
  }
  const parseLongSpec = (spec: string): readonly [key: string, hasValue: boolean] =>
    spec.length > 1 ? [spec.replace(/:$/, ''), spec.endsWith(':')] : [spec, requiresValue(spec)]
  const readValue = (index: number, errorDetail: string): string => {
    if (index >= args.length) error ||= `option ${errorDetail}`
    return args[index] ?? ''
  }
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? ''
    if (arg === '--') {
      operands.push(...args.slice(i + 1))
      break
    }
    if (arg.startsWith('--')) {
      const [name = '', ...value] = arg.slice(2).split('=')
      // A long option may be abbreviated to a prefix.
      const fullName = Object.hasOwn(longOptions, name)
        ? name
        : Object.keys(longOptions).find((candidate) => candidate.startsWith(name))
      const [letter = '', hasValue] = fullName === undefined ? [] : parseLongSpec(longOptions[fullName] ?? '')
      if (letter === '') {
        unknown ||= arg
        error ||= `unrecognized option '${arg}'`
      }
      const consumeValue = (): string =>
        hasValue === true ? readValue(++i, `'--${fullName}' requires an argument`) : ''
      parsedOptions.push([letter, value.length > 0 ? value.join('=') : consumeValue()])
    } else if (arg.startsWith('-') && arg !== '-') {
      for (let charIndex = 1; charIndex < arg.length; charIndex++) {
        const letter = arg.charAt(charIndex)
        const specIndex = shortOptions.indexOf(letter)
        if (specIndex < 0 || letter === ':') {
          unknown ||= letter
          error ||= `invalid option -- '${letter}'`
        }
        const takesValue = specIndex >= 0 && shortOptions.charAt(specIndex + 1) === ':'
        if (!takesValue) {
          parsedOptions.push([letter, ''])
          continue
        }
        const attachedValue = arg.slice(charIndex + 1)
        const isOptional = shortOptions.charAt(specIndex + 2) === ':'
        parsedOptions.push([
          letter,
          attachedValue === '' && !isOptional
            ? readValue(++i, `requires an argument -- '${letter}'`)
            : attachedValue,
        ])
        break
      }
    } else operands.push(arg)
  }
  const all = (name: string): readonly string[] =>
    parsedOptions.filter(([letter]) => letter === name).map(([, value]) => value)
  return {
    error,
    has: (name) => all(name).length > 0,
    get: (name) => all(name).at(-1),
    all,
    operands,
    unknown,
  }
}
