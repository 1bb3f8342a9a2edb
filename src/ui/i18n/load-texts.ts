// The texts of one language, loaded when that language is first shown.

import type { Language } from '../../kernel/localized-text.ts'
import type { Catalogue, LateCatalogue } from './catalogue.ts'

export const languages: readonly Language[] = ['zh-CN', 'en']

const sources: Readonly<Record<Language, () => Promise<Catalogue>>> = {
  en: async () => (await import('./en/index.ts')).en,
  'zh-CN': async () => (await import('./zh-CN/index.ts')).zhCN,
}

const loaded = new Map<Language, Catalogue>()

export async function loadTexts(language: Language): Promise<Catalogue> {
  const texts = loaded.get(language) ?? (await sources[language]())
  loaded.set(language, texts)
  return texts
}

/** A language is shown only after its texts have loaded, so components can read them synchronously. */
export function loadedTexts(language: Language): Catalogue {
  const texts = loaded.get(language)
  if (texts === undefined) throw new Error(`The texts in ${language} are not loaded.`)
  return texts
}

const lateSources: Readonly<Record<Language, () => Promise<LateCatalogue>>> = {
  en: async () => (await import('./en/late.ts')).lateEn,
  'zh-CN': async () => (await import('./zh-CN/late.ts')).lateZhCN,
}

/** The loader returns the same promise each time, as React's `use` requires. After a failure the next call tries again. */
export function loadOnce<Value>(
  from: Readonly<Record<Language, () => Promise<Value>>>,
): (language: Language) => Promise<Value> {
  const promises = new Map<Language, Promise<Value>>()
  return (language) => {
    const known = promises.get(language)
    if (known !== undefined) return known
    const promise = from[language]()
    promises.set(language, promise)
    promise.then(
      // React's `use` reads `status`, and then returns the value without suspending.
      (value) => Object.assign(promise, { status: 'fulfilled', value }),
      () => promises.delete(language),
    )
    return promise
  }
}

export const lateTexts = loadOnce(lateSources)
