// The UI languages, and text translated into all of them. They are defined in the lowest layer because faults,
// checks, projections and views all use them. See "Add a language" in docs/RECIPES.md.

/** BCP 47 tags, in the order in which a missing translation falls back. */
export const LANGUAGES = ['en', 'zh-CN'] as const
export type Language = (typeof LANGUAGES)[number]

export const DEFAULT_LANGUAGE = 'en' satisfies Language

interface LanguageInfo {
  readonly nativeName: string
  readonly sentenceSeparator: string
  /** What the length of a text is measured in. Languages without spaces between words use characters. */
  readonly readingUnit: 'word' | 'character'
  /** The time to read one unit carefully, with glances at the diagram. */
  readonly millisPerUnit: number
  /** The width that the titles in the left margin of the Sequence view need. */
  readonly sequenceMarginEms: number
}

export const LANGUAGE_INFO: Readonly<Record<Language, LanguageInfo>> = {
  en: {
    nativeName: 'English',
    sentenceSeparator: ' ',
    readingUnit: 'word',
    millisPerUnit: 400,
    sequenceMarginEms: 9.8,
  },
  'zh-CN': {
    nativeName: '中文',
    sentenceSeparator: '',
    readingUnit: 'character',
    millisPerUnit: 260,
    sequenceMarginEms: 8.6,
  },
}

export const isLanguage = (value: unknown): value is Language =>
  LANGUAGES.some((language) => language === value)

/** Computes a value for each language. */
export const mapLanguages = <Value>(
  getValue: (language: Language) => Value,
): Readonly<Record<Language, Value>> => ({ en: getValue('en'), 'zh-CN': getValue('zh-CN') })

export type LocalizedText = Readonly<Record<Language, string>>

/**
 * Text as it may appear in a user-supplied file: a single string, or translations for a subset of the
 * languages.
 */
export type LocalizedTextInput = string | { readonly [Key in Language]?: string | undefined }

/**
 * Fills in missing languages from an available translation, or with an empty string if there is none. Call
 * this once, when parsing the input.
 */
export function toLocalizedText(input: LocalizedTextInput): LocalizedText {
  if (typeof input === 'string') return mapLanguages(() => input)
  const fallback = LANGUAGES.map((language) => input[language]).find((value) => value !== undefined) ?? ''
  return mapLanguages((language) => input[language] ?? fallback)
}

/** Shorthand for a text whose translations are written next to each other in the code. */
export const text = (en: string, chinese: string): LocalizedText => ({ en, 'zh-CN': chinese })
