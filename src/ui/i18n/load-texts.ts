// Loads the message catalog for a language on first use.

import type { Language } from '../../simulator/localized-text.ts'
import type { Catalog, LazyCatalog } from './catalog.ts'

const catalogImports: Readonly<Record<Language, () => Promise<Catalog>>> = {
  en: async () => (await import('./en/index.ts')).en,
  'zh-CN': async () => (await import('./zh-CN/index.ts')).zhCN,
}

const loadedCatalogs = new Map<Language, Catalog>()

export async function loadTexts(language: Language): Promise<Catalog> {
  const texts = loadedCatalogs.get(language) ?? (await catalogImports[language]())
  loadedCatalogs.set(language, texts)
  return texts
}

/**
 * Returns a catalog synchronously. This is safe in components, because a language is activated only after it
 * has loaded.
 * @throws if the language hasn't been loaded
 */
export function getLoadedTexts(language: Language): Catalog {
  const texts = loadedCatalogs.get(language)
  if (texts === undefined) throw new Error(`The texts in ${language} are not loaded.`)
  return texts
}

const lazyCatalogImports: Readonly<Record<Language, () => Promise<LazyCatalog>>> = {
  en: async () => (await import('./en/lazy.ts')).lazyEn,
  'zh-CN': async () => (await import('./zh-CN/lazy.ts')).lazyZhCN,
}

export interface Loader<Value> {
  /** Returns the same promise for each call. After a failure, the next call starts a new download. */
  (language: Language): Promise<Value>
  /**
   * The promise to pass to React's `use`. A failure is kept until the loader is called again, because React renders again after
   * a rejection and reports the error only if it gets the same promise. A new promise would make it retry endlessly.
   */
  forRender(language: Language): Promise<Value>
}

/** Caches one download per language. */
export function loadOnce<Value>(sources: Readonly<Record<Language, () => Promise<Value>>>): Loader<Value> {
  const promises = new Map<Language, Promise<Value>>()
  const renderedPromises = new Map<Language, Promise<Value>>()

  function load(language: Language): Promise<Value> {
    const cached = promises.get(language)
    if (cached !== undefined) return cached
    const promise = sources[language]()
    promises.set(language, promise)
    renderedPromises.delete(language)
    promise.then(
      // React's `use` reads `status`, and then returns the value without suspending.
      (value) => Object.assign(promise, { status: 'fulfilled', value }),
      () => promises.delete(language),
    )
    return promise
  }

  function forRender(language: Language): Promise<Value> {
    const promise = renderedPromises.get(language) ?? load(language)
    renderedPromises.set(language, promise)
    return promise
  }

  return Object.assign(load, { forRender })
}

export const loadLazyTexts = loadOnce(lazyCatalogImports)
