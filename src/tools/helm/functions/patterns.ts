// Helm's template functions for regular expressions, semantic versions and URLs. Models sprig's regex.go,
// semver.go and url.go.

import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import type { Match, Pattern } from '../../../linux/shell/pattern.ts'
import { compileRegex, escapeRegex, PatternError } from '../../../linux/shell/pattern.ts'
import { GoStruct } from '../../go-template/execution.ts'
import type { GoFunction } from '../../go-template/function.ts'
import { defineFunction } from '../../go-template/function.ts'
import type { GoMap } from '../../go-template/value.ts'
import { TemplateLimitError } from '../../go-template/value.ts'
import type { OutputBudget } from '../../shared/print/output-budget.ts'
import { consumeBudget, STEP_COST } from '../../shared/print/output-budget.ts'
import type { Version } from './semver.ts'
import { parseConstraints, parseVersion } from './semver.ts'

/**
 * Compiles a regular expression and runs a search. Syntax errors and exceeding the step limit are thrown as
 * template errors.
 */
export function runRegexSearch<T>(regex: string, budget: OutputBudget, search: (pattern: Pattern) => T): T {
  try {
    const pattern = compileRegex(regex, { dialect: 'perl' })
    const result = search(pattern)
    consumeBudget(budget, STEP_COST * regex.length + 2 * pattern.budget.steps)
    return result
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    if (error.message === 'Regular expression too big')
      throw new TemplateLimitError('the regular expression takes too many steps')
    throw new TemplateError(
      `regexp: Compile(\`${regex}\`): error parsing regexp: ${toGoRegexError(error.message)}: \`${regex}\``,
    )
  }
}

/** Translates the most common syntax errors to the messages of Go's regexp package. */
const toGoRegexError = (message: string): string => {
  const [, open] = /^Unmatched (\[|\()/.exec(message) ?? []
  return open === undefined ? message : `missing closing ${open === '[' ? ']' : ')'}`
}

/** @param limit the maximum number of matches, or a negative number for no limit */
function findAllMatches(pattern: Pattern, text: string, limit = -1): readonly Match[] {
  const matches: Match[] = []
  for (let from = 0; from <= text.length && (limit < 0 || matches.length < limit); ) {
    const match = pattern.find(text, from)
    if (match === null) break
    // As in Go, an empty match directly after another match is ignored.
    if (match.end > match.start || matches.at(-1)?.end !== match.start) matches.push(match)
    from = match.end > match.start ? match.end : match.end + 1
  }
  return matches
}

function replaceMatches(
  text: string,
  matches: readonly Match[],
  budget: OutputBudget,
  getReplacement: (match: Match) => string,
): string {
  let [result, offset] = ['', 0]
  for (const match of matches) {
    const replacement = getReplacement(match)
    consumeBudget(budget, match.start - offset + replacement.length)
    result += text.slice(offset, match.start) + replacement
    offset = match.end
  }
  return result + text.slice(offset)
}

/**
 * Expands group references such as `$1` and `${1}`. As in Go, `$1x` refers to a group named `1x` and expands
 * to an empty string.
 */
const expandReplacement = (replacement: string, text: string, { start, end, groups }: Match): string =>
  replacement.replace(
    /\$(?:(\$)|\{(\w+)\}|(\w+))/g,
    (_match, dollar?: string, braced?: string, name?: string) => {
      if (dollar !== undefined) return '$'
      const group = braced ?? name ?? ''
      if (group === '0') return text.slice(start, end)
      return /^\d+$/.test(group) ? (groups[Number(group) - 1] ?? '') : ''
    },
  )

function splitBy(pattern: Pattern, text: string, limit: number): readonly string[] {
  if (limit === 0) return []
  const parts: string[] = []
  let offset = 0
  for (const { start, end } of findAllMatches(pattern, text, limit < 0 ? -1 : limit - 1)) {
    if (end === 0) continue
    parts.push(text.slice(offset, start))
    offset = end
  }
  return [...parts, text.slice(offset)]
}

const regexFunctions: Readonly<Record<string, GoFunction>> = {
  regexMatch: defineFunction(['string', 'string'], ([regex, text], { budget }) =>
    runRegexSearch(regex, budget, (pattern) => pattern.find(text) !== null),
  ),
  regexFind: defineFunction(['string', 'string'], ([regex, text], { budget }) =>
    runRegexSearch(regex, budget, (pattern) => {
      const match = pattern.find(text)
      return match === null ? '' : text.slice(match.start, match.end)
    }),
  ),
  regexFindAll: defineFunction(['string', 'string', 'int'], ([regex, text, limit], { budget }) =>
    runRegexSearch(regex, budget, (pattern) =>
      findAllMatches(pattern, text, limit).map(({ start, end }) => text.slice(start, end)),
    ),
  ),
  regexReplaceAll: defineFunction(['string', 'string', 'string'], ([regex, text, replacement], { budget }) =>
    runRegexSearch(regex, budget, (pattern) =>
      replaceMatches(text, findAllMatches(pattern, text), budget, (match) => {
        consumeBudget(budget, replacement.length)
        return expandReplacement(replacement, text, match)
      }),
    ),
  ),
  regexReplaceAllLiteral: defineFunction(
    ['string', 'string', 'string'],
    ([regex, text, replacement], { budget }) =>
      runRegexSearch(regex, budget, (pattern) =>
        replaceMatches(text, findAllMatches(pattern, text), budget, () => replacement),
      ),
  ),
  regexSplit: defineFunction(['string', 'string', 'int'], ([regex, text, limit], { budget }) =>
    runRegexSearch(regex, budget, (pattern) => splitBy(pattern, text, limit)),
  ),
}

class VersionObject extends GoStruct {
  readonly type = '*semver.Version'
  private readonly version: Version

  constructor(version: Version) {
    super()
    this.version = version
  }

  text(): string {
    const { numbers, prerelease, build } = this.version
    return `${numbers.join('.')}${prerelease === '' ? '' : `-${prerelease}`}${build === '' ? '' : `+${build}`}`
  }

  member(name: string): ReturnType<GoStruct['member']> {
    const { numbers, prerelease, build, original } = this.version
    const index = ['Major', 'Minor', 'Patch'].indexOf(name)
    if (index >= 0) return { method: defineFunction([], () => BigInt(numbers[index] ?? 0)) }
    const text = { Prerelease: prerelease, Metadata: build, Original: original, String: this.text() }[name]
    return text === undefined ? undefined : { method: defineFunction([], () => text) }
  }
}

function semver(text: string): Version {
  const version = parseVersion(text)
  if (version === undefined) throw new TemplateError('Invalid Semantic Version')
  return version
}

/** Splits a URL into its components. Models Go's net/url, without validation. */
function parseUrl(text: string): GoMap {
  const [, scheme = '', rest = ''] = /^(?:([A-Za-z][A-Za-z\d+.-]*):)?(.*)$/s.exec(text) ?? []
  const [, authority, path = '', query = '', fragment = ''] =
    /^(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s.exec(rest) ?? []
  const atSignIndex = (authority ?? '').lastIndexOf('@')
  const host = (authority ?? '').slice(atSignIndex + 1)
  const isOpaque = scheme !== '' && authority === undefined && !path.startsWith('/')
  return {
    scheme,
    host,
    hostname: host.replace(/:\d*$/, ''),
    userinfo: (authority ?? '').slice(0, Math.max(0, atSignIndex)),
    path: isOpaque ? '' : path,
    opaque: isOpaque ? path : '',
    query,
    fragment,
  }
}

function joinUrl(parts: GoMap): string {
  const part = (name: string): string => {
    const value = Object.hasOwn(parts, name) ? parts[name] : ''
    if (typeof value === 'string') return value
    throw new TemplateError(`unable to parse ${name} key, must be of type string`)
  }
  const [scheme, host, path, user] = [part('scheme'), part('host'), part('path'), part('userinfo')]
  const authority = host === '' && user === '' ? '' : `//${user === '' ? '' : `${user}@`}${host}`
  const normalizedPath = authority !== '' && path !== '' && !path.startsWith('/') ? `/${path}` : path
  const query = part('query') === '' ? '' : `?${part('query')}`
  const fragment = part('fragment') === '' ? '' : `#${part('fragment')}`
  const schemePrefix = scheme === '' ? '' : `${scheme}:`
  return `${schemePrefix}${part('opaque') || authority + normalizedPath}${query}${fragment}`
}

export const PATTERN_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  ...regexFunctions,
  ...Object.fromEntries(
    Object.entries(regexFunctions).map(([name, action]) => [`mustR${name.slice(1)}`, action]),
  ),
  regexQuoteMeta: defineFunction(['string'], ([text]) => escapeRegex(text)),
  semver: defineFunction(['string'], ([text]) => new VersionObject(semver(text))),
  semverCompare: defineFunction(['string', 'string'], ([constraint, text]) => {
    const isSatisfiedBy = parseConstraints(constraint)
    if (isSatisfiedBy === undefined) throw new TemplateError(`improper constraint: ${constraint}`)
    return isSatisfiedBy(semver(text))
  }),
  urlParse: defineFunction(['string'], ([text]) => parseUrl(text)),
  urlJoin: defineFunction(['map'], ([parts]) => joinUrl(parts)),
}
