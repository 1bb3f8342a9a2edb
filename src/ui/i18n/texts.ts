// The types of message catalogs. English defines the message keys, and every other language must provide all of them.

import type { Language } from '../../simulator/localized-text.ts'

/** The type of a section in any language: the same keys, and the same parameters for message functions. */
export type Texts<Section> = {
  readonly [Key in keyof Section]: Section[Key] extends string
    ? string
    : Section[Key] extends (...args: infer Args) => string
      ? (...args: Args) => string
      : Texts<Section[Key]>
}

/** A catalog in every language. Components read it with `useTexts`. */
export type Translations<English> = Readonly<Record<Language, Texts<English>>>
