// Defines a kubectl command: its name, its flags and the task that runs it.

import type { Json, JsonObject } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import type { CommandFailure } from '../shared/failure.ts'
import type { FlagSpec, Flags } from '../shared/flags.ts'
import type { CommandFiles } from './manifests/files.ts'

export interface UpstreamFlag extends FlagSpec {
  /** Whether a command that doesn't implement the flag warns about it instead of failing. */
  readonly isIgnorable: boolean
}

export interface UpstreamCommand {
  readonly aliases: readonly string[]
  readonly flags: readonly UpstreamFlag[]
}

/** The lazily loaded features of kubectl, which the caller injects. */
export interface LazyFeatures {
  /** Builds the kustomization in a directory. */
  readonly buildKustomization: (files: CommandFiles, directory: string) => readonly JsonObject[]
  /** Runs `kubectl describe`. */
  readonly describe: NonNullable<Command['run']>
  /** Formats the Pod template of a workload. */
  readonly describePodTemplate: (workload: JsonObject) => string
  /** Formats RBAC rules as table rows. */
  readonly formatRuleRows: (rules: readonly Json[]) => readonly string[]
  /** Runs `kubectl debug`. */
  readonly debug: NonNullable<Command['run']>
  /** Finds the implementation of a `kubectl config` subcommand. */
  readonly getConfigHandler: (subcommand: string) => NonNullable<Command['run']>
  /** Returns the help examples for a command such as `kubectl run`, or an empty string if it has none. */
  readonly formatExamples: (command: string) => string
  /** Finds a command of the real kubectl by its path, such as `kubectl rollout undo`. */
  readonly findUpstreamCommand: (path: string) => UpstreamCommand | undefined
  /** Implements `-v` for a command's task. */
  readonly logRequests: (invocation: Invocation, task: Task<void>) => Task<void>
  /** Compiles a Go template. Throws if the template is invalid. */
  readonly compileGoTemplate: (template: string) => (root: Json) => string
}

export interface Invocation {
  /** The command without its arguments, such as `kubectl rollout status`. For usage messages. */
  readonly command: string
  readonly args: readonly string[]
  readonly flags: Flags
  /** The arguments after `--`, or null if there is no `--`. */
  readonly rest: readonly string[] | null
  readonly files: CommandFiles
  readonly lazy: LazyFeatures
  /** The working directory. */
  readonly directory: string
  readonly stdin: string | null
  /** The user's text editor, such as `vi`. */
  readonly editor: string
  readonly namespace: string
  /** Absolute paths of the kubeconfig files. */
  readonly configFiles: readonly string[]
  /** True if the requests use the administrator's credentials, which may do everything. */
  readonly isAdministrator: boolean
  /** The text for the change-cause annotation with `--record`; empty without it. */
  readonly changeCause: string
}

export const CHANGE_CAUSE = 'kubernetes.io/change-cause'

/** A patch with the change-cause annotation; empty without `--record`. */
export const changeCausePatch = ({ changeCause }: Invocation): JsonObject =>
  changeCause === '' ? {} : { metadata: { annotations: { [CHANGE_CAUSE]: changeCause } } }

export interface Command {
  readonly name: string
  readonly aliases?: readonly string[]
  /** Unknown command names for which kubectl suggests this command. */
  readonly suggestedFor?: readonly string[]
  /** A one-line description for `kubectl help`. */
  readonly summary: string
  readonly usage: string
  readonly flags: readonly FlagSpec[]
  /** Replaces the error for an invalid flag. */
  readonly convertFlagError?: (error: CommandFailure) => CommandFailure
  readonly run?: (invocation: Invocation) => Task<void>
  readonly subcommands?: readonly Command[]
}
