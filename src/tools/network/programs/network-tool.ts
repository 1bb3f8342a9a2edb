// Shared types and helpers for the network inspection tools.

import type { Options } from '../../../linux/shell/options.ts'
import { parseOptions } from '../../../linux/shell/options.ts'
import type { Streams } from '../../../linux/shell/streams.ts'
import type { Task } from '../../../simulator/task.ts'
import type { NetworkNamespace } from '../namespace.ts'

export interface ToolCall {
  readonly name: string
  readonly args: readonly string[]
  readonly namespace: NetworkNamespace
  readonly isBusybox: boolean
  readonly streams: Streams
}

/** Returns the output rows, or a task that writes the output itself. Throws `NetworkToolError` on failure. */
export type NetworkTool = (call: ToolCall) => string[] | Task<void>

/** Makes a tool print the message to stderr and exit with `exitCode`. */
export class NetworkToolError extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}

export const readOnlyError = (name: string, exitCode = 1): NetworkToolError =>
  new NetworkToolError(`${name}: this has no effect here: the network cannot be changed by hand`, exitCode)

export const unsupportedError = (name: string, arg: string, supported: string): NetworkToolError =>
  new NetworkToolError(`${name}: "${arg}" is not available here. Supported: ${supported}`)

export const joinRows = (rows: readonly string[]): string => rows.map((row) => `${row}\n`).join('')

/** Like `parseOptions`, but throws on unknown or malformed options. */
export function parseOptionsStrict(
  { name, args }: ToolCall,
  shortOptions: string,
  longOptions: Readonly<Record<string, string>> = {},
): Options {
  const options = parseOptions(args, shortOptions, longOptions)
  const { unknown, error } = options
  if (unknown !== '') {
    const unknownFlag = unknown.startsWith('-') ? unknown : `-${unknown}`
    const supportedFlags = shortOptions.replace(/(\w):?/g, ' -$1').trim()
    throw unsupportedError(name, unknownFlag, supportedFlags)
  }
  if (error !== '') throw new NetworkToolError(`${name}: ${error}`)
  return options
}

export const isAddress = (arg: string): boolean => /^\d{1,3}(?:\.\d{1,3}){3}(?:\/\d{1,2})?$/.test(arg)
