// The diagnosis of a session at its cursor.
import type { Session } from '../session.ts'
import { clusterAt } from './cluster-view.ts'
import { diagnose } from './diagnose.ts'
import type { Problem } from './problem-view.ts'

export const diagnoseAtCursor = ({ branch, length, cursor }: Session): readonly Problem[] =>
  diagnose(clusterAt(branch, length, cursor))
