// Converts plain data to lines of YAML, each with its path, so that a view can collapse, highlight and select
// them. The output is for display only: multi-line strings become block scalars, and non-JSON values are
// stringified.

export interface YamlLine {
  /** The path as a JSON pointer, which uniquely identifies the line. */
  readonly pointer: string
  /** The indentation level, at two characters per level. `dashes` occupies the last levels. */
  readonly depth: number
  /** "- " for an element of a list; "- - " if a list begins inside a list. */
  readonly dashes: string
  /** Null for a list element that isn't a mapping. */
  readonly key: string | null
  /** The scalar, or "{}" or "[]". Null if the lines below hold the value. */
  readonly value: string | null
  /** The value's type, for styling. `empty` also covers block scalar headers and non-JSON values. */
  readonly scalar: 'string' | 'number' | 'boolean' | 'null' | 'empty' | null
  /** Pointers of the surrounding lists and mappings, outermost first. */
  readonly ancestors: readonly string[]
  /** The number of entries that collapsing hides; 0 if the line can't be collapsed. */
  readonly entryCount: number
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const escapeSegment = (segment: string): string => segment.replaceAll('~', '~0').replaceAll('/', '~1')

export function toYamlLines(value: unknown): readonly YamlLine[] {
  const lines: YamlLine[] = []
  if (isRecord(value) || Array.isArray(value))
    addEntries(lines, value, { pointer: '', depth: 0, ancestors: [] })
  else addScalar(lines, value, { pointer: '', depth: 0, ancestors: [] }, '', null)
  return lines
}

interface LinePosition {
  readonly pointer: string
  readonly depth: number
  readonly ancestors: readonly string[]
}

function addEntries(
  lines: YamlLine[],
  value: Readonly<Record<string, unknown>> | readonly unknown[],
  parentPosition: LinePosition,
  firstDashes = '',
): void {
  const { pointer, depth, ancestors } = parentPosition
  if (isRecord(value)) {
    const definedEntries = Object.entries(value).filter(([, entry]) => entry !== undefined)
    definedEntries.forEach(([key, entry], index) => {
      const position = { pointer: `${pointer}/${escapeSegment(key)}`, depth, ancestors }
      addLine(lines, entry, position, index === 0 ? firstDashes : '', key)
    })
    return
  }
  value.forEach((entry, index) => {
    const position = { pointer: `${pointer}/${index}`, depth: depth + 1, ancestors }
    const dashes = `${index === 0 ? firstDashes : ''}- `
    const hasEntries = (isRecord(entry) || Array.isArray(entry)) && Object.keys(entry).length > 0
    // The first line of an element is on the same line as its dash, as in handwritten YAML.
    if (hasEntries)
      addEntries(lines, entry, { ...position, ancestors: [...ancestors, position.pointer] }, dashes)
    else addScalar(lines, entry, position, dashes, null)
  })
}

function addLine(
  lines: YamlLine[],
  entry: unknown,
  position: LinePosition,
  dashes: string,
  key: string,
): void {
  if (!(isRecord(entry) || Array.isArray(entry))) {
    addScalar(lines, entry, position, dashes, key)
    return
  }
  const line = buildLine(entry, position, dashes, key)
  lines.push(line)
  if (line.entryCount === 0) return
  addEntries(lines, entry, {
    pointer: position.pointer,
    // The dashes of a list are directly below its key, as in the output of kubectl.
    depth: Array.isArray(entry) ? position.depth : position.depth + 1,
    ancestors: [...position.ancestors, position.pointer],
  })
}

function addScalar(
  lines: YamlLine[],
  entry: unknown,
  position: LinePosition,
  dashes: string,
  key: string | null,
): void {
  if (typeof entry !== 'string' || !canUseBlockScalar(entry)) {
    lines.push(buildLine(entry, position, dashes, key))
    return
  }
  let blockHeader = '|-'
  if (entry.endsWith('\n\n')) blockHeader = '|+'
  else if (entry.endsWith('\n')) blockHeader = '|'
  lines.push({ ...position, dashes, key, entryCount: 0, value: blockHeader, scalar: 'empty' })
  const ancestors = [...position.ancestors, position.pointer]
  // A list element is already indented by its dash.
  const depth = dashes !== '' && key === null ? position.depth : position.depth + 1
  const text = entry.endsWith('\n') ? entry.slice(0, -1) : entry
  text.split('\n').forEach((value, index) => {
    const pointer = `${position.pointer}/${index}`
    lines.push({
      pointer,
      depth,
      ancestors,
      dashes: '',
      key: null,
      entryCount: 0,
      value,
      scalar: 'string',
    })
  })
}

/**
 * Returns true for a multi-line string that has no leading whitespace, and no control characters other than
 * newlines.
 */
const canUseBlockScalar = (text: string): boolean =>
  text.includes('\n') && /^\S/.test(text) && !/\p{Cc}/u.test(text.replaceAll('\n', ''))

function buildLine(entry: unknown, position: LinePosition, dashes: string, key: string | null): YamlLine {
  const entryCount =
    isRecord(entry) || Array.isArray(entry)
      ? Object.values(entry).filter((child) => child !== undefined).length
      : 0
  const text = entryCount > 0 ? { value: null, scalar: null } : formatScalar(entry)
  return { ...position, dashes, key, entryCount, ...text }
}

function formatScalar(value: unknown): Pick<YamlLine, 'value' | 'scalar'> {
  if (value === null || value === undefined) return { value: 'null', scalar: 'null' }
  if (typeof value === 'number') return { value: String(value), scalar: 'number' }
  if (typeof value === 'boolean') return { value: String(value), scalar: 'boolean' }
  if (typeof value === 'string') return { value: quoteIfNeeded(value), scalar: 'string' }
  if (Array.isArray(value)) return { value: '[]', scalar: 'empty' }
  return { value: isRecord(value) ? '{}' : String(value), scalar: 'empty' }
}

/** Matches strings that YAML would parse as another type or as syntax. */
const NEEDS_QUOTES_PATTERN =
  /^$|^[\s\-?:,[\]{}#&*!|>'"%@`]|[:#]\s|[\n\t]|:$|\s$|^(true|false|null|yes|no|on|off|~)$/i
const NUMBER_PATTERN = /^[-+]?(\d[\d_]*)(\.\d*)?(e[-+]?\d+)?$/i

const quoteIfNeeded = (text: string): string =>
  NEEDS_QUOTES_PATTERN.test(text) || NUMBER_PATTERN.test(text) ? JSON.stringify(text) : text

/** Formats a value on a single line, for a "before → after" comparison. */
export function formatInlineValue(value: unknown): string {
  if (value === undefined) return '–'
  return typeof value === 'string' ? quoteIfNeeded(value) : (JSON.stringify(value) ?? String(value))
}

/**
 * Converts a JSON pointer to the dotted form that kubectl prints: `spec.containers[0].image`. Changed paths
 * may be given in either form.
 */
export function toDottedPath(pointer: string): string {
  return pointer
    .split('/')
    .slice(1)
    .map((segment) => segment.replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce((path, segment) => {
      if (/^\d+$/.test(segment)) return `${path}[${segment}]`
      return path === '' ? segment : `${path}.${segment}`
    }, '')
}

/**
 * Returns true if `changedPaths` contains this line or one of its ancestors. For a collapsed line,
 * descendants also count.
 */
export function isChanged(line: YamlLine, changedPaths: ReadonlySet<string>, collapsed: boolean): boolean {
  const isChangedPath = (pointer: string): boolean =>
    changedPaths.has(pointer) || changedPaths.has(toDottedPath(pointer))
  if (isChangedPath(line.pointer) || line.ancestors.some(isChangedPath)) return true
  if (!collapsed) return false
  const [pointer, dotted] = [`${line.pointer}/`, toDottedPath(line.pointer)]
  return [...changedPaths].some(
    (path) => path.startsWith(pointer) || path.startsWith(`${dotted}.`) || path.startsWith(`${dotted}[`),
  )
}
