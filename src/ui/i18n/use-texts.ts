// Hooks that provide the message catalog and translate scenario text in the current language.

import { use } from 'react'
import type { Language, LocalizedText } from '../../simulator/localized-text.ts'
import { useSettings } from '../store/settings.ts'
import type { Catalog, LazyCatalog } from './catalog.ts'
import { getLoadedTexts, loadLazyTexts } from './load-texts.ts'

export const useLanguage = (): Language => useSettings((settings) => settings.language)

/**
 * Returns messages in the current language: those of the given catalog, or by default the shared ones. A component
 * imports its own catalog, so that the bundler puts both in the same chunk and other pages don't download it.
 */
export function useTexts(): Catalog
export function useTexts<Messages>(catalog: Readonly<Record<Language, Messages>>): Messages
export function useTexts<Messages>(catalog?: Readonly<Record<Language, Messages>>): Catalog | Messages {
  const language = useLanguage()
  return catalog === undefined ? getLoadedTexts(language) : catalog[language]
}

/** Returns the lazily loaded sections of the catalog. Suspends until they are available. */
export const useLazyTexts = (): LazyCatalog => use(loadLazyTexts.forRender(useLanguage()))

/**
 * Returns a function that selects the current language from a `LocalizedText`, such as a scenario or fault
 * title.
 */
export function useTranslate(): (text: LocalizedText) => string {
  const language = useLanguage()
  return (text) => preventRatioWrap(text[language])
}

/** Keeps a count such as "0 / 1" on one line. */
const preventRatioWrap = (text: string): string => text.replace(/(\d) \/ (?=\d)/g, '$1\u00a0/\u00a0')

/**
 * Returns the current catalog for code outside React components, such as automation, notices and screen
 * reader announcements.
 */
export const getCurrentTexts = (): Catalog => getLoadedTexts(useSettings.getState().language)
