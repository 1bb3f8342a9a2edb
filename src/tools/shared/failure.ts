// Errors that abort a command, and kubectl's formatting of API errors. Models checkErr in
// kubectl/pkg/cmd/util.
import type { FailureStatus } from '../../cluster/client/index.ts'
import type { Task } from '../../simulator/task.ts'

/** The `code` of a `FailureStatus` if the client received no response. */
export const NO_RESPONSE_CODE = 0

/** Thrown by a command's task, and caught by `runKubectl`. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure'
  readonly stderr: string
  readonly exitCode: number
  /** The message to print when this error is reported together with others. */
  readonly aggregateMessage: string

  constructor(stderr: string, exitCode = 1, aggregateMessage = stderr) {
    super(stderr)
    this.stderr = stderr
    this.exitCode = exitCode
    this.aggregateMessage = aggregateMessage
  }
}

/**
 * Creates a client-side error, printed as `error: …`. The prefix isn't added when the error is part of an
 * aggregate.
 */
export const failure = (message: string): CommandFailure =>
  new CommandFailure(`error: ${message.replace(/^error: /, '')}\n`, 1, `${message}\n`)

/** Rejects something that the real tool supports, so that it doesn't look like the user's mistake. */
export const notSimulated = (feature: string, alternative = ''): CommandFailure =>
  failure(`${feature} is not simulated${alternative === '' ? '' : `: ${alternative}`}`)

export const usageError = (command: string, message: string): CommandFailure =>
  failure(`${message}\nSee '${command} -h' for help and examples`)

/** An error in the flags of a command. */
export const flagUsageError = (command: string, message: string): CommandFailure =>
  failure(`${message}\nSee '${command} --help' for usage.`)

/**
 * Visits every item in order, even if some of them throw `CommandFailure`. The failures are thrown as one
 * aggregate at the end.
 */
export function* visitAll<T>(list: readonly T[], visit: (item: T) => Task<void>): Task<void> {
  const failures: CommandFailure[] = []
  for (const item of list) {
    try {
      yield* visit(item)
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error
      failures.push(error)
    }
  }
  if (failures.length > 0) throw aggregateFailures(failures)
}

/** Joins several errors into one, with a line for each. */
export function aggregateFailures(failures: readonly CommandFailure[]): CommandFailure {
  const [first, second] = failures
  if (first !== undefined && second === undefined) return first
  return new CommandFailure(failures.map(({ aggregateMessage }) => aggregateMessage).join(''))
}

/**
 * Creates an error from a failed API response. `action` describes what failed, such as
 * `error when creating "pod.yaml"`.
 */
export function apiFailure(status: FailureStatus, action = ''): CommandFailure {
  const message = status.message ?? 'unknown'
  const text = action === '' ? message : `${action}: ${message}`
  const description = formatApiError(status, text)
  // In an aggregate, a validation error is printed on a single line.
  const aggregateMessage = status.reason === 'Invalid' ? formatServerError(status, text) : description
  return new CommandFailure(`${description}\n`, 1, `${aggregateMessage}\n`)
}

export interface Selectors {
  readonly labelSelector?: string
  readonly fieldSelector?: string
}

/**
 * Adds the resource type and any selectors to the message of a list request that failed with BadRequest or
 * NotFound. Other statuses are returned unchanged. Models cli-runtime/pkg/resource/selector.go.
 */
export function listFailure(
  status: FailureStatus,
  {
    group,
    version,
    resource,
  }: { readonly group: string; readonly version: string; readonly resource: string },
  { labelSelector = '', fieldSelector = '' }: Selectors,
): FailureStatus {
  if (status.reason !== 'BadRequest' && status.reason !== 'NotFound') return status
  const resourceName = `"${group}/${version}, Resource=${resource}"`
  const prefix =
    labelSelector === '' && fieldSelector === ''
      ? `Unable to list ${resourceName}`
      : `Unable to find ${resourceName} that match label selector ${JSON.stringify(labelSelector)}, field selector ${JSON.stringify(fieldSelector)}`
  return { ...status, message: `${prefix}: ${status.message ?? ''}` }
}

const formatServerError = ({ reason }: FailureStatus, text: string): string =>
  `Error from server${reason === undefined ? '' : ` (${reason})`}: ${text}`

function formatApiError(status: FailureStatus, text: string): string {
  const { message = '' } = status
  switch (status.reason) {
    case 'ConnectionRefused': {
      const address = /https:\/\/([^/"]+)/.exec(message)?.[1] ?? 'apiserver'
      return `The connection to the server ${address} was refused - did you specify the right host or port?`
    }
    case 'ConnectionReset':
    case 'DialTimeout':
    case 'ClientTimeout':
      return `Unable to connect to the server: ${message.replace(/^\w+ "[^"]*": /, '')}`
    case 'Unauthorized':
      return `error: You must be logged in to the server (${text})`
    case 'Invalid':
      return formatInvalidError(status, message)
    default:
      return formatServerError(status, text)
  }
}

function formatInvalidError({ details }: FailureStatus, message: string): string {
  const { kind = '', name = '', causes = [] } = details ?? {}
  const identifiesObject = kind !== '' || name !== ''
  const summary = identifiesObject ? `The ${kind} "${name}" is invalid` : 'The request is invalid'
  const lines = [...new Set(causes.map(({ field = '', message: text = '' }) => `${field}: ${text}`))]
  if (lines.length === 0) return identifiesObject || message === '' ? summary : `${summary}: ${message}`
  return lines.length === 1
    ? `${summary}: ${lines[0]}`
    : `${summary}: \n${lines.map((line) => `* ${line}`).join('\n')}`
}
