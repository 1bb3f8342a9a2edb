// Collects what the loader has assumed, and the mistakes that it has found.

import type { LocalizedText } from '../../kernel/localized-text.ts'
import type { Assumption, Mistake } from '../protocol/application-report.ts'
import type { AssumptionKind } from './texts.ts'
import { ASSUMPTIONS } from './texts.ts'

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
      text: typeof text === 'string' ? { en: text, 'zh-CN': text } : text,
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
