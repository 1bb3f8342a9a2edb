// Turns what a call has thrown into the error that its caller gets.
import { ExerciseError } from '../practice/exercise.ts'
import type { CallError } from '../protocol/calls.ts'
import { SimulationFailure } from '../sim/kernel/simulation-failure.ts'
import { CommandError } from './outside/command-error.ts'
import { ScenarioError } from './scenario/scenario-error.ts'

/** An error as it travels to the page. */
export function errorOf(error: unknown): CallError {
  if (error instanceof CommandError) {
    const { code, message, texts } = error
    return texts === undefined ? { code, message } : { code, message, texts }
  }
  if (error instanceof ExerciseError) return { code: 'BadExercise', message: error.message }
  if (error instanceof ScenarioError) return { code: 'BadScenario', message: error.message }
  if (error instanceof SimulationFailure) return { code: 'Failure', message: error.message }
  return { code: 'Unexpected', message: error instanceof Error ? error.message : String(error) }
}
