// Text translated into every UI language. It is defined in the lowest layer because faults, checks,
// projections and views all use it.

export type Language = 'zh-CN' | 'en'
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
  if (typeof input === 'string') return { en: input, 'zh-CN': input }
  const fallback = input.en ?? input['zh-CN'] ?? ''
  return { en: input.en ?? fallback, 'zh-CN': input['zh-CN'] ?? fallback }
}

/** Shorthand for a text whose translations are written next to each other in the code. */
export const text = (en: string, chinese: string): LocalizedText => ({ en, 'zh-CN': chinese })
