// Declares the lazy module `kubectl`, lists all command names, and bundles the two commands that the first
// lesson uses.

import type { LazyCode } from '../../../simulator/lazy-code.ts'
import { createLazyModuleKey } from '../../../simulator/lazy-code.ts'
import type { Command, LazyFeatures } from '../command.ts'
import { createFromFiles } from './create-from-files.ts'
import { get } from './get.ts'

/** Includes aliases. */
export const COMMAND_NAMES: ReadonlySet<string> = new Set(
  [
    'create expose run set explain get edit delete rollout scale autoscale certificate cluster-info top cordon uncordon drain',
    'taint describe logs attach exec port-forward proxy cp debug events diff kustomize apply patch replace wait label',
    'annotate auth api-resources api-versions completion config version',
  ].flatMap((names) => names.split(' ')),
)

const EAGER_COMMANDS: readonly Command[] = [createFromFiles, get]

export interface KubectlModule extends LazyFeatures {
  readonly commands: readonly Command[]
}

export const LAZY_KUBECTL = createLazyModuleKey<KubectlModule>('kubectl')

/**
 * Whether `EAGER_COMMANDS` can handle the command line, which is the case for `get …` and `create -f FILE`.
 * @param args The arguments after `kubectl`.
 */
export const isEagerCommand = (args: readonly string[]): boolean =>
  args[0] === 'get' || (args[0] === 'create' && args[1] === '-f' && args.length === 3)

/**
 * Returns the set of commands that can handle the command line.
 * @param args The arguments after `kubectl`.
 * @throws if the lazy commands are needed but not loaded
 */
export function commandsFor(code: LazyCode, args: readonly string[]): readonly Command[] {
  return isEagerCommand(args) ? EAGER_COMMANDS : code.get(LAZY_KUBECTL).commands
}
