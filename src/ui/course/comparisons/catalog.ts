// The catalog of comparisons, which `?compare=ID` opens. Each entry has a generated table and a golden transcript.

import { CAUSE_COMPARISONS } from './causes.ts'
import { CHOICE_COMPARISONS } from './choices.ts'
import { CONFIGURATION_COMPARISONS } from './configuration-choices.ts'

export const COMPARISONS = { ...CAUSE_COMPARISONS, ...CHOICE_COMPARISONS, ...CONFIGURATION_COMPARISONS }

export type ComparisonId = keyof typeof COMPARISONS
