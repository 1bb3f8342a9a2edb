// Downloads the search documents for a language, and indexes them.

import type { Language } from '../../../simulator/localized-text.ts'
import { loadOnce } from '../../i18n/load-texts.ts'
import { loadErrors } from './load-errors.ts'
import type { Search, SearchDocument } from './search.ts'
import { createSearch } from './search.ts'

const buildSearch = async (
  language: Language,
  documents: Promise<{ readonly default: readonly SearchDocument[] }>,
): Promise<Search> => {
  const [module, errors] = await Promise.all([documents, loadErrors(language)])
  return createSearch(module.default, errors)
}

const searchLoaders: Readonly<Record<Language, () => Promise<Search>>> = {
  en: () => buildSearch('en', import('./course-index.ts?language=en&documents')),
  'zh-CN': () => buildSearch('zh-CN', import('./course-index.ts?language=zh-CN&documents')),
}

export const loadSearch = loadOnce(searchLoaders)
