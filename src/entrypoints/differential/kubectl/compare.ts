// Compares the outcomes of a line. Values that differ between two runs of the same client are masked first.
import { stringify } from 'yaml'
import type { Outcome } from './case.ts'

/**
 * - `declared`: the outcomes differ, and the built-in kubectl says that something is not simulated.
 * - `layout`: the same lines are printed, but in another order or with other spacing.
 * - `output`: only the printed text differs.
 * - `result`: the exit code, an object or a file differs.
 * - `bypass`: the built-in kubectl does what the real one is forbidden to do.
 */
export type Verdict = 'same' | 'declared' | 'layout' | 'output' | 'result' | 'bypass'

const MASKS: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?/g, 'TIME'],
  [/\w{3} \w{3} +\d+ \d\d:\d\d:\d\d UTC \d{4}/g, 'TIME'],
  [/^([IWE])\d{4} [\d:.]+ +\d+ /gm, '$1 TIME '],
  // An informer's backoff is random, so the number of its attempts varies.
  [/^(E TIME reflector.*\n)\1+/gm, '$1'],
  // The real client logs these whenever it refreshes its discovery cache, which the built-in one doesn't have.
  [/^E TIME memcache\.go.*couldn't get resource list.*\n/gm, ''],
  [/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, 'UID'],
  [/(resourceVersion"?: ?)"\d+"/g, '$1VERSION'],
  // The real client ends a token with a newline only on a terminal.
  [/eyJ[\w-]+\.[\w-]+\.[\w-]+\n?/g, 'TOKEN'],
  // `serve` signs the token in a Secret again.
  [/ZXlK[\w+/]+=*/g, 'TOKEN'],
  [/(Client Version: v\d+\.\d+)\.\d+/g, '$1'],
  // A generated name suffix, in the alphabet of upstream's `rand.String`.
  [/-[bcdfghj-np-tv-xz24-9]{5}\b/g, '-RANDOM'],
  [/\S*\/(LIVE|MERGED)(?:-\d+)?/g, '$1'],
  [/\S*kubectl-edit-[\w-]+/g, 'EDITED'],
  [/\/[\w/.-]*vitrine-kubectl-\w+\/home|\/home\/learner|\/root\b/g, '~'],
  [/https:\/\/[\w.-]+:6443|http:\/\/127\.0\.0\.1:\d+/g, 'SERVER'],
  [/(127\.0\.0\.1|\[::1\]):\d{5}/g, '$1:PORT'],
  // These depend on the machine that runs the test: it may lack IPv6, and the real client has no terminal.
  [/^(?:Forwarding from \[::1\]|Unable to use a TTY).*\n/gm, ''],
  [/\(lasts \S+\)/g, '(lasts AGE)'],
]

/** The apiserver allocates these at random when a Service is created. */
const ALLOCATED_VALUE = /\b10\.(?:9[6-9]|10\d|11[01])\.\d+\.\d+|(?<=odePort: )\d+/g

/** A table of Events, whose column widths depend on the ages. */
const EVENT_TABLE = /^(?:Events:\n(?: {2}.*\n)+|.*LAST SEEN[\s\S]*)/gm

/** The real client computes some ages from the wall clock. They are masked only in tables, because `100m` is also a quantity. */
const TABLE_WITH_AGES = / {2}(?:AGE|Age)\b.*\n(?:.+\n)+|LAST SEEN[\s\S]*/g
const AGE = /(?<=^| {2}|\(|over )(?:(?:\d+[ydhms]){1,2}|<invalid>)(?= {2}| ago| \(x|\)|$)/gm

const mask = (text: string): string =>
  MASKS.reduce((masked, [pattern, replacement]) => masked.replace(pattern, replacement), text)
    .replace(TABLE_WITH_AGES, (table) => table.replace(AGE, 'AGE'))
    .replace(EVENT_TABLE, (table) => table.replace(/ {2,}/g, '  '))

/** The order of the keys in a JSON file isn't part of the result. */
const parseJsonFiles = (files: Outcome['files']): unknown =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, path.endsWith('.json') ? JSON.parse(text) : text]),
  )

/** `managedFields` describes the requests rather than their result. */
const omitDerivedFields = (key: string, value: unknown): unknown =>
  key === 'managedFields' ? undefined : value

const toYaml = (value: unknown): string =>
  stringify(value, omitDerivedFields, { sortMapEntries: true, lineWidth: 0, aliasDuplicateObjects: false })

/** kubectl evicts Pods and follows logs concurrently, and lists clusters in the random order of a Go map. */
const isUnordered = (line: string): boolean => / drain | logs -f -l| get-clusters/.test(line)

/** Separates lines, and the errors in a bracketed list. */
const UNORDERED_SEPARATOR = /[\n[\]]|, (?=error when)/

function normalize(line: string, { exitCode, stdout, stderr, objects, files }: Outcome) {
  const order = (text: string): string =>
    isUnordered(line) ? [...new Set(text.split(UNORDERED_SEPARATOR))].sort().join('\n') : text
  return {
    'exit code': String(exitCode ?? 'still running'),
    objects: mask(toYaml(objects)).replace(ALLOCATED_VALUE, 'ALLOCATED'),
    files: mask(toYaml(parseJsonFiles(files))),
    stdout: order(mask(stdout)),
    stderr: order(mask(stderr)),
  }
}

/** A JSON member has a comma unless it is the last, and a YAML field has a dash if it is the first of its item. */
const sortLines = (text: string): string =>
  text
    .split('\n')
    .map((line) =>
      line
        .trim()
        .replace(/^- |,$/g, '')
        .replace(/\s+/g, ' '),
    )
    .sort()
    .join('\n')

const MAX_REPORTED_LINES = 12

/** Lists the lines that only one side has, or the first mismatch if the lines differ only in order or number. */
function formatDifference(real: string, builtIn: string): string {
  const [realLines, builtInLines] = [real.split('\n'), builtIn.split('\n')]
  const mismatch = realLines.findIndex((line, index) => line !== builtInLines[index])
  const start = mismatch < 0 ? realLines.length : mismatch
  const format = (label: string, lines: readonly string[], others: ReadonlySet<string>): readonly string[] =>
    lines
      .slice(start)
      .filter((line, index) => index === 0 || !others.has(line))
      .slice(0, MAX_REPORTED_LINES)
      .map((line) => `    ${label} |${line}|`)
  return [
    ...format('real', realLines, new Set(builtInLines)),
    ...format('ours', builtInLines, new Set(realLines)),
  ].join('\n')
}

export function compareOutcomes(
  line: string,
  real: Outcome,
  builtIn: Outcome,
): { readonly verdict: Verdict; readonly details: string } {
  const [expected, actual] = [normalize(line, real), normalize(line, builtIn)]
  const parts = (Object.keys(expected) as (keyof typeof expected)[]).filter(
    (part) => expected[part] !== actual[part],
  )
  const details = parts
    .map((part) => `  ${part}\n${formatDifference(expected[part], actual[part])}`)
    .join('\n')
  if (parts.length === 0) return { verdict: 'same', details }
  const hasFailed = ({ exitCode }: Outcome): boolean => (exitCode ?? 0) !== 0
  if (hasFailed(real) && /forbidden/i.test(real.stderr) && !hasFailed(builtIn))
    return { verdict: 'bypass', details }
  // A warning from the apiserver reaches both clients, so it doesn't explain a difference.
  const isDeclared = builtIn.stderr
    .split('\n')
    .some((text) => text.includes('not simulated') && !real.stderr.includes(text))
  if (isDeclared) return { verdict: 'declared', details }
  if (parts.some((part) => part !== 'stdout' && part !== 'stderr')) return { verdict: 'result', details }
  // With `--sort-by`, the order is the result.
  const hasSameLines =
    !line.includes('--sort-by') &&
    parts.every((part) => sortLines(expected[part]) === sortLines(actual[part]))
  return { verdict: hasSameLines ? 'layout' : 'output', details }
}
