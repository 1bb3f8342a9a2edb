// Messages for the start page and its lists, in both languages. They are not part of a lesson's initial
// bundle.

import { course as en } from './en/course.ts'
import type { Translations } from './texts.ts'
import { course as zhCN } from './zh-CN/course.ts'

export const courseTexts: Translations<typeof en> = { en, 'zh-CN': zhCN }
