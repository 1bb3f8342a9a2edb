// Collects what the loader has assumed, and the mistakes that it has found.

import type { LocalizedText } from '../../kernel/localized-text.ts'
import type { Assumption, Mistake } from '../protocol/application-report.ts'
import type { AssumptionKind } from './texts.ts'
import { ASSUMPTIONS } from './texts.ts'

/**
 * Messages of the YAML parser and of kustomize that quote their input, each with what is left of it. The input may be a password that
 * begins with a star, or a line of a private key.
 */
const QUOTING: readonly (readonly [RegExp, string])[] = [
  [
    /(Unresolved alias[^:]*|includes extra characters|YAML (?:token|stream|document)|(?:valid|resolved?) tag):.*/s,
    '$1',
  ],
  [/(Invalid escape sequence|Verbatim tags aren't resolved|Unsupported YAML version).*/s, '$1'],
  [/The \S+ tag has no suffix/, 'A tag has no suffix'],
  [/(invalid literal source) .*(, expected key=value)/s, '$1$2'],
]

function withoutQuotes(message: string): LocalizedText {
  const left = QUOTING.reduce((text, [pattern, kept]) => text.replace(pattern, kept), message)
  return { en: left, 'zh-CN': left }
}

export class Notes {
  private readonly subjects = new Map<string, Set<string>>()
  private readonly found: Mistake[] = []

  /** @param earlier the notes of an earlier step */
  constructor(earlier?: Pick<Notes, 'assumptions' | 'mistakes'>) {
    for (const { kind, subjects } of earlier?.assumptions ?? []) this.subjects.set(kind, new Set(subjects))
    this.found = [...(earlier?.mistakes ?? [])]
  }

  assume(kind: AssumptionKind, ...subjects: readonly string[]): void {
    const known = this.subjects.get(kind) ?? new Set()
    for (const subject of subjects) known.add(subject)
    this.subjects.set(kind, known)
  }

  /** @param text a message of a tool or of the apiserver is the same in all languages */
  mistake(
    { file, line }: Pick<Mistake, 'file' | 'line'>,
    subject: string | null,
    text: LocalizedText | string,
  ): void {
    this.found.push({
      file,
      line,
      subject,
      text: typeof text === 'string' ? withoutQuotes(text) : text,
    })
  }

  get assumptions(): readonly Assumption[] {
    return Object.entries(ASSUMPTIONS).flatMap(([kind, text]) => {
      const subjects = this.subjects.get(kind)
      return subjects === undefined ? [] : [{ kind, text, subjects: [...subjects] }]
    })
  }

  /** By file and line. */
  get mistakes(): readonly Mistake[] {
    return this.found.toSorted((a, b) =>
      a.file === b.file ? (a.line ?? 0) - (b.line ?? 0) : a.file < b.file ? -1 : 1,
    )
  }
}
