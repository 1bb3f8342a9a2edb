// Runs release hooks, which are objects that are created before or after an action and must succeed. Models
// pkg/action/hooks.go.

import { compareBytewise } from '../../../linux/files/files.ts'
import type { Task } from '../../../simulator/task.ts'
import { now } from '../../shared/effects.ts'
import { HelmError } from '../errors.ts'
import { buildResources, createResources, deleteResources } from './objects.ts'
import type { Release, ReleaseHook } from './release.ts'
import { recordRelease } from './release.ts'
import { waitUntilCompleted, waitUntilDeleted } from './wait.ts'

type HookDeletePolicy = 'before-hook-creation' | 'hook-failed' | 'hook-succeeded'

const shouldDeleteHook = ({ deletePolicies, kind }: ReleaseHook, policy: HookDeletePolicy): boolean =>
  kind !== 'CustomResourceDefinition' &&
  (deletePolicies.length === 0 ? policy === 'before-hook-creation' : deletePolicies.includes(policy))

function* deleteHook(hook: ReleaseHook, release: Release, timeout: string): Task<void> {
  const resources = yield* buildResources(hook.text, release)
  yield* deleteResources(resources)
  yield* waitUntilDeleted(resources, timeout)
}

export interface HookResult {
  /** The release, updated with the timestamps and phases of its hooks. */
  readonly release: Release
  /** The error message of the failed hook, or null if all hooks succeeded. */
  readonly problem: string | null
}

/**
 * Runs the hooks for an event in order of weight and name, and stops at the first failure.
 * @param event A hook event such as `pre-install`.
 */
export function* runHooks(release: Release, event: string, timeout: string): Task<HookResult> {
  const executingHooks = release.hooks
    .filter(({ events }) => events.includes(event))
    .toSorted((a, b) => a.weight - b.weight || compareBytewise(a.name, b.name))
  let current = release
  const updateHook = function* (hook: ReleaseHook, change: Partial<ReleaseHook>): Task<void> {
    current = {
      ...current,
      hooks: current.hooks.map((other) =>
        other.path === hook.path && other.name === hook.name ? { ...other, ...change } : other,
      ),
    }
    yield* recordRelease(current)
  }
  for (const hook of executingHooks) {
    if (shouldDeleteHook(hook, 'before-hook-creation')) yield* deleteHook(hook, release, timeout)
    const resources = yield* buildResources(hook.text, release)
    yield* updateHook(hook, { startedAt: yield* now(), phase: 'Running' })
    try {
      yield* createResources(resources)
      yield* waitUntilCompleted(resources, timeout)
    } catch (error) {
      if (!(error instanceof HelmError)) throw error
      yield* updateHook(hook, { completedAt: yield* now(), phase: 'Failed' })
      if (shouldDeleteHook(hook, 'hook-failed')) yield* deleteHook(hook, release, timeout)
      return { release: current, problem: error.message }
    }
    yield* updateHook(hook, { completedAt: yield* now(), phase: 'Succeeded' })
  }
  for (const hook of executingHooks.toReversed())
    if (shouldDeleteHook(hook, 'hook-succeeded')) yield* deleteHook(hook, release, timeout)
  return { release: current, problem: null }
}
