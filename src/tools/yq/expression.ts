// Translates an expression of yq into a program of jq. The two languages agree on paths, pipes, `select`, `del` and assignments.
// This file bridges the differences that people meet most often. jq refuses the rest by name.

/** A problem that yq reports before it ends. */
export class YqError extends Error {}

export const unsupported = (what: string): YqError =>
  new YqError(`${what} is not supported here: this yq runs its expressions with jq`)

/** Functions that yq has and jq lacks, or that mean something else in jq. */
const FUNCTIONS = `
def keys: keys_unsorted;
def upcase: ascii_upcase;
def downcase: ascii_downcase;
def to_string: tostring;
def to_number: tonumber;
def from_json: fromjson;
def any_c(f): any(f);
def all_c(f): all(f);
def sub(f): [f] as [$pattern, $text]
  | if $text | contains("$") then error("groups in the replacement of sub are not supported here") else gsub($pattern; $text) end;
def tag: "!!" + ({object: "map", array: "seq", string: "str", boolean: "bool", null: "null"}[type]
  // if . == floor then "int" else "float" end);
def type: tag;
def di: $document; def documentIndex: di; def document_index: di;
def fi: $file; def fileIndex: fi; def file_index: fi;
`

export interface Surroundings {
  readonly environment: ReadonlyMap<string, string>
  /** The first document of a YAML text. */
  parse(text: string): unknown
  read(path: string): string
}

/** Strings come first, so that nothing inside them is translated. */
const TOKEN =
  /(?<comparison>[=!]=\s*)?(?<string>"(?:[^"\\]|\\.)*")|\.(?<key>[A-Za-z_][\w/-]*)|\b(?<reader>env|strenv)\((?<variable>\w+)\)|\bload\("(?<path>[^"]*)"\)|(?<=[\w.\])"])\[\](?!\?)/g

function translate(expression: string, { environment, parse, read }: Surroundings): string {
  return expression.replace(TOKEN, (token, ...rest) => {
    const {
      comparison,
      string,
      key,
      reader,
      variable = '',
      path,
    }: Partial<Record<string, string>> = rest.at(-1)
    if (comparison !== undefined && string?.includes('*')) throw unsupported('a comparison with a wildcard')
    if (string !== undefined) return token
    // jq would read `.app-name` as a subtraction.
    if (key !== undefined) return /[/-]/.test(key) ? `."${key}"` : token
    if (path !== undefined) return `(${JSON.stringify(parse(read(path)))})`
    // In yq, a list that is missing has no items. In jq it is an error.
    if (reader === undefined) return '[]?'
    const value = environment.get(variable)
    if (reader === 'strenv') return JSON.stringify(value ?? '')
    if (value === undefined) throw new YqError(`value for env variable '${variable}' not provided in env()`)
    return `(${JSON.stringify(parse(value))})`
  })
}

/**
 * The program reads `[value, document index, file index]` for each document, and prints one line for it: `{values, paths}`.
 * `paths` says where in the document each value lies. It is empty if the expression computes new values.
 */
export function jqProgram(expression: string, surroundings: Surroundings): string {
  const filter = translate(expression.trim() || '.', surroundings)
  return `. as [$value, $document, $file] | ${FUNCTIONS} def filter: ${filter}
; $value | {values: [filter], paths: (try [path(filter)] catch [])}`
}

/** True if the expression changes the document, so that its result should keep the document's comments and style. */
export const isUpdate = (expression: string): boolean =>
  /(?<![=!<>])=(?!=)|\bdel\(|\*/.test(expression.replace(/"(?:[^"\\]|\\.)*"/g, ''))

/** Rewords jq's error output for a user of yq, who has never seen the translated program. */
export function errorOf(stderr: string): YqError {
  const [, name] = /(\w+)\/\d+ is not defined/.exec(stderr) ?? []
  if (name !== undefined) return unsupported(`"${name}"`)
  if (stderr.includes('syntax error')) return unsupported('the syntax of this expression')
  return new YqError(stderr.split('\n')[0]?.replace(/^jq: error(?: \(at [^)]*\))?:? /, ''))
}
