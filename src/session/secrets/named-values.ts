// Finds the values under names that suggest a secret. It finds each such name, and then reads the value in the first
// syntax that fits: an assignment, a field, an element, a flag, an argument or a directive.

import { rateName } from './secret-names.ts'
import { fitsRating, isPlainName } from './secret-values.ts'
import type { SecretSpan } from './spans.ts'
import { ANCHOR_OR_TAG, FLOW_SCALAR, LINE_SCALAR, QUOTED, toMatchedSpan, WORD } from './spans.ts'

/** An annotation's name includes its domain. */
const NAMES = /(?<![\w.\p{sc=Han}-])(?:[a-z.]{1,60}\.io\/)?[\w.\p{sc=Han}-]{1,100}/gu
const MAX_CONTEXT_LENGTH = 200

interface Syntax {
  /** What precedes the name. Here `^` also matches where the context is cut off. */
  readonly before?: RegExp
  readonly name?: RegExp
  /** What follows the name. It captures `value`. */
  readonly after: RegExp
  /** Rejects a value that the syntax doesn't make a secret. `source` includes its quotes. */
  readonly accepts?: (source: string, before: string) => boolean
}

const sticky = (source: string): RegExp => new RegExp(source, 'dmiy')
const value = (source: string): string => `(?<value>${source})`

const QUOTE = String.raw`(?:\\?["'])`
const GAP = String.raw`[ \t]{0,80}`
const LINE_START = /(?:^|\n)[ \t#-]*(?:export |set |ENV |ARG )?["']?$/
const SCHEME = '(?:(?:Bearer|Basic|Token|ApiKey|Bot|SSWS) )?'
const FLAG = /^--?[a-z]/i
/** What separates the items of a list in JSON or YAML. */
const NEXT_ITEM = String.raw`${QUOTE}?(?:,\s{0,200}|\r?\n[ \t]{0,200}- )`
const NEXT_FIELD = String.raw`${QUOTE}?(?:[ \t]{1,80}#.{0,200})?[\s,]{1,200}`
const VALUE_FIELD = `${QUOTE}?(?:Parameter)?value${QUOTE}?${GAP}`

const isQuoted = (source: string): boolean => /^\\?["']/.test(source)
/** In source code, an unquoted value is a call, an element or a member. */
const isExpression = (source: string): boolean =>
  /^(?:new |await )?[$A-Za-z_][\w.:>$-]*[([](?:["'$]|[A-Za-z_.]*(?:[)\],(]|$))|^(?:var|local|data|module|self|this|process|os|env|config|settings|args|random_\w+)\.|^[[{(]/.test(
    source,
  )
/** Where only a space follows the name, the next word may be prose or another argument. */
const standsOut = (source: string): boolean =>
  isQuoted(source) || (/^(?![-/.({[*])[!-~]{6,}$/.test(source) && !isPlainName(source.replace(/[.:!?]$/, '')))
/** The arguments of these programs are the names of objects and files. */
const namesObjects = (before: string): boolean =>
  /(?:^|[\s(])(?:kubectl|k|helm|kubeadm|cat|ls|rm|cp|mv|grep|docker secret) (?:(?! -- |["'\n;|&]).)*$/.test(
    before,
  )

const SYNTAXES: readonly Syntax[] = [
  // A name and a value in two fields, as in an environment variable, a JSON patch, XML or Terraform.
  {
    after: sticky(String.raw`</[\w-]{1,20}>\s{0,200}<(?:[\w-]{0,20}value|string)>${value('[^<]{1,8192}')}<`),
  },
  {
    after: sticky(
      String.raw`${NEXT_FIELD}(?:(?:--set\S{0,9} )?(?:\S{1,100}\.)?${VALUE_FIELD}=${GAP}|--value[ =])${value(WORD)}`,
    ),
  },
  {
    before: /(?:^|\n)[ \t-]*["']?\w+["']?:[ \t]*["']?[\w/]*$/,
    after: sticky(
      String.raw`["']?(?:${GAP}(?:#.{0,200})?\r?\n){1,4}[ \t]{0,200}${VALUE_FIELD}:${GAP}${ANCHOR_OR_TAG}${SCHEME}${value(LINE_SCALAR)}`,
    ),
  },
  { after: sticky(String.raw`${QUOTE}?,\s{0,200}${VALUE_FIELD}:${GAP}${value(FLOW_SCALAR)}`) },
  {
    before: /variable "$/,
    after: sticky(String.raw`" \{[^{}]{0,400}?\bdefault${GAP}=${GAP}${value(QUOTED)}`),
  },
  // An element of XML.
  {
    before: /<(?:\w+:)?$|<[^<>]*\b(?:name|key)=["']$/,
    after: sticky(
      String.raw`[^<>]{0,200}(?<!/)>\s{0,200}(?:<!\[CDATA\[)?${value(String.raw`[^<\s][^<\n]{0,8192}?`)}(?:\]\]>)?\s{0,200}</`,
    ),
  },
  // The default of a variable.
  { before: /\$\{$/, after: sticky(String.raw`:[-=]?${value('[^?+{}\n][^{}\n]{0,200}')}\}`) },
  { after: sticky(String.raw`${QUOTE}?[\])]? (?:\|\||\?\?|\?:|or|\| default) ${value(QUOTED)}`) },
  // An assignment that fills its quotes or its line, where the shell's operators are ordinary characters.
  {
    before: /(?<!-[a-z]*c["']?,?\s+(?:- )?)(?<![^\s=[,(])["']$/,
    after: sticky(
      String.raw`=${value(String.raw`(?:(?![;&, ][\w .-]{1,40}=| -| &&|; )[^"'\n\\]){1,8192}`)};?["'](?![^\s,\])])`,
    ),
  },
  {
    before: /(?:^|\n)[ \t]*- $/,
    after: sticky(String.raw`=${value(String.raw`[^\s"'](?:(?! [-#&|])[^\r\n=]){0,8192}?`)}${GAP}\r?$`),
  },
  {
    before: LINE_START,
    name: /^[a-z].*\./,
    after: sticky(String.raw`=${value(String.raw`[^\s"'][^\r\n=]{0,8192}?`)}${GAP}\r?$`),
  },
  {
    before: LINE_START,
    after: sticky(String.raw`=${value(String.raw`[^\s"';](?:(?![;&]\w{1,40}=)\S){0,8192}?`)};?\r?$`),
    accepts: (source, before) => !/["']$/.test(before) || !/["'],?$/.test(source),
  },
  { before: /;$/, after: sticky(String.raw`=\{${value('[^{}\n]{1,200}')}\}`) },
  { after: sticky(`=(?![=>])${value(WORD)}`) },
  { after: sticky(String.raw`(?:[ \t]{1,80}=|:)${GAP}\x60${value(String.raw`[^\x60\n]{1,8192}`)}\x60`) },
  // An assignment in a configuration file or in source code, perhaps with a type.
  {
    after: sticky(
      String.raw`${QUOTE}?\]?(?:: ?&?\w{1,20}| string)?${GAP}(?:[:?!=]?==?|=>|<-)${GAP}[bru@]?${value(QUOTED)}`,
    ),
  },
  {
    after: sticky(
      String.raw`["']?${GAP}[:?]?=(?![=>])${GAP}${value(String.raw`[^\s"'][^\r\n]{0,8192}?`)}[;,]?${GAP}(?: [#;].{0,200})?\r?$`,
    ),
    accepts: (source) => !isExpression(source),
  },
  // A field of YAML or JSON, a header, or a note.
  {
    before: LINE_START,
    after: sticky(String.raw`["']?[ \t]{0,9}::?[ \t]{1,80}${ANCHOR_OR_TAG}${SCHEME}${value(LINE_SCALAR)}`),
    accepts: (source, before) =>
      isQuoted(source) || !(isExpression(source) || (/["']$/.test(before) && /["'],?$/.test(source))),
  },
  {
    after: sticky(String.raw`${QUOTE}?[ \t]{0,9}:${GAP}\[?${value(QUOTED)}(?!\w)`),
    accepts: (source) => !/^.[\s;]/.test(source),
  },
  {
    before: /["']$/,
    after: sticky(`: ?${SCHEME}${value(String.raw`[^\s"'\\][^"'\\\n]{0,8192}`)}${QUOTE}`),
  },
  {
    before: /[{,]\s*["']?$/,
    after: sticky(String.raw`["']?[ \t]{0,9}:${GAP}${ANCHOR_OR_TAG}${value(FLOW_SCALAR)}`),
    accepts: (source) => !isExpression(source),
  },
  {
    before: /--[\w-]+[= ]["']?$|(?:^|\n)[ \t]*$/,
    after: sticky(`:${value(WORD)}`),
    accepts: (source) => !/^(?:\/|v?[\d.]{1,5}$|latest$)/.test(source),
  },
  { name: /\p{sc=Han}/u, after: sticky(`${GAP}[:：]${GAP}${value(WORD)}`) },
  { before: /(?<![/:@])$/, after: sticky(`: ?${SCHEME}${value(WORD)}`), accepts: standsOut },
  // A flag, or an argument of a function.
  {
    name: FLAG,
    after: sticky(
      String.raw`(?:${NEXT_ITEM}|[ \t]{1,80}(?:\\\n${GAP})?)(?!${QUOTE}?-|\w{1,40}: )${value(WORD)}`,
    ),
  },
  { before: /\(\s?["']$|\{$/, after: sticky(String.raw`["']?, ?(?:default ?= ?)?${value(QUOTED)}\s?[,)}]`) },
  {
    name: /^(?!(?:.*\.)?(?:get|read|load|fetch|find|delete))/i,
    after: sticky(String.raw`\(${value(QUOTED)}\)`),
  },
  // A directive, or a sentence.
  {
    before: /(?:^|\n)[ \t]*(?:ENV |SetEnv )?$|\b(?:set|SET|(?:login|user|-u) ?\S+) $|\b(?:put|set) \S*\/$/,
    name: /^(?!passwd$|[A-Z][a-z]+$)[\w.-]+$/,
    after: sticky(
      String.raw`[ \t]{1,80}${value(`${QUOTED}|(?!["'{|>=:-])[!-~]{1,8192}?`)}(?:;?${GAP}\r?$| (?=account |machine ))`,
    ),
  },
  {
    before: /(?<![/$])$/,
    after: sticky(String.raw`(?: is| to| [05789]| for \S{1,80} =)?[ \t]{1,80}${SCHEME}${value(WORD)}`),
    accepts: (source, before) => standsOut(source) && !/^\w+[=:]/.test(source) && !namesObjects(before),
  },
]

/** The same two fields, with the value first. */
const PRECEDING_VALUE = new RegExp(
  String.raw`\b${VALUE_FIELD}[:=]${GAP}${value(String.raw`${QUOTED}|[^\s"'][^\n]*?`)}[\s,]+["']?(?:name|key)["']?${GAP}[:=]${GAP}["']?$`,
  'di',
)

function readValue(text: string, name: string, start: number): readonly SecretSpan[] {
  const contextStart = Math.max(0, start - MAX_CONTEXT_LENGTH)
  const before = text.slice(contextStart, start)
  if (/--(?:from|set)-file[= ]["']?$/.test(before)) return []
  for (const syntax of SYNTAXES) {
    syntax.after.lastIndex = start + name.length
    const match = syntax.name?.test(name) === false ? null : syntax.after.exec(text)
    if (match === null || syntax.before?.test(before) === false) continue
    if (syntax.accepts?.(match.groups?.value ?? '', before) !== false) return toMatchedSpan(match, name)
  }
  const preceding = PRECEDING_VALUE.exec(before)
  return preceding === null ? [] : toMatchedSpan(preceding, name, contextStart)
}

export function locateNamedValues(text: string): readonly SecretSpan[] {
  const spans: SecretSpan[] = []
  for (const { 0: name, index } of text.matchAll(NAMES)) {
    const rating = index < (spans.at(-1)?.end ?? 0) ? null : rateName(name)
    if (rating !== null)
      spans.push(...readValue(text, name, index).filter((span) => fitsRating(rating, span.value)))
  }
  return spans
}
