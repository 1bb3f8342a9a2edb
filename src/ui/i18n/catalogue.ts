// Every text of the page, by language and section. A section has one file for each language; a missing key does not compile. The
// page loads one language at a time, and the large sections after the first paint (load-texts.ts). Tests compare all texts.

import type { Language } from '../../kernel/localized-text.ts'
import { en } from './en/index.ts'
import { lateEn } from './en/late.ts'
import { practiceTexts } from './practice-texts.ts'
import type { Texts } from './texts.ts'
import { zhCN } from './zh-CN/index.ts'
import { lateZhCN } from './zh-CN/late.ts'

export type Catalogue = Texts<typeof en>
export type LateCatalogue = Texts<typeof lateEn>

type PracticeCatalogue = Texts<typeof practiceTexts.en>

export const catalogues: Readonly<Record<Language, Catalogue & LateCatalogue & PracticeCatalogue>> = {
  en: { ...en, ...lateEn, ...practiceTexts.en },
  'zh-CN': { ...zhCN, ...lateZhCN, ...practiceTexts['zh-CN'] },
}
