// Messages for exercises, exams and incidents, in both languages. Lessons don't load them.

import { exam as examEn } from './en/exam.ts'
import { exercise as exerciseEn } from './en/exercise.ts'
import { incident as incidentEn } from './en/incident.ts'
import { results as resultsEn } from './en/results.ts'
import type { Translations } from './texts.ts'
import { exam as examZhCN } from './zh-CN/exam.ts'
import { exercise as exerciseZhCN } from './zh-CN/exercise.ts'
import { incident as incidentZhCN } from './zh-CN/incident.ts'
import { results as resultsZhCN } from './zh-CN/results.ts'

const en = { exam: examEn, exercise: exerciseEn, incident: incidentEn, results: resultsEn }

export const practiceTexts: Translations<typeof en> = {
  en,
  'zh-CN': { exam: examZhCN, exercise: exerciseZhCN, incident: incidentZhCN, results: resultsZhCN },
}
