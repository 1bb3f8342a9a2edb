// The catalogue of problems: each kind with its sentence, its "why?" and its revealing command.
import type { Who } from '../who.ts'
import type { ProblemWords } from './entry.ts'
import { LINKS } from './links.ts'
import { MACHINE_ROOTS } from './machine-roots.ts'
import { SERVICE_ROOTS } from './service-roots.ts'
import { SYMPTOMS } from './symptoms.ts'
import { WORKLOAD_ROOTS } from './workload-roots.ts'

const ROOTS = { ...MACHINE_ROOTS, ...WORKLOAD_ROOTS, ...SERVICE_ROOTS }
const PROBLEMS = { ...SYMPTOMS, ...LINKS, ...ROOTS }

export type ProblemKind = keyof typeof PROBLEMS
export type RootKind = keyof typeof ROOTS

/** The facts that a kind's sentence needs. */
export type ProblemArgs<Kind extends ProblemKind> =
  Parameters<(typeof PROBLEMS)[Kind]> extends [Who, infer Args extends object] ? Args : Record<string, never>

export const wordsOf = (kind: ProblemKind, who: Who, args: object): ProblemWords =>
  (PROBLEMS[kind] as (who: Who, args: object) => ProblemWords)(who, args)
