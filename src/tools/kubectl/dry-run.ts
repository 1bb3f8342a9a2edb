// `--dry-run` and the other flags that set the query parameters of a write request. Models GetDryRunStrategy
// and GetValidationDirective in kubectl/pkg/cmd/util.

import { failure } from '../shared/failure.ts'
import { parseBool } from '../shared/flags.ts'
import type { Invocation } from './command.ts'

export type DryRunStrategy = 'none' | 'client' | 'server'

export function getDryRunStrategy({ flags }: Invocation): DryRunStrategy {
  const value = flags.text('dry-run')
  // As upstream, `unchanged` is the value of a bare `--dry-run`.
  if (value === 'unchanged' || parseBool(value) === true) return 'client'
  if (value === '' || parseBool(value) === false) return 'none'
  if (value === 'none' || value === 'client' || value === 'server') return value
  throw failure(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`)
}

export const dryRunSuffix = (invocation: Invocation): string => {
  const dryRun = getDryRunStrategy(invocation)
  if (dryRun === 'none') return ''
  return dryRun === 'server' ? ' (server dry run)' : ' (dry run)'
}

export const isClientDryRun = (invocation: Invocation): boolean => getDryRunStrategy(invocation) === 'client'

/**
 * Builds the query parameters of a write request. Unlike in real kubectl, a request that is sent during a
 * client-side dry run also reaches the server, with `dryRun=All`.
 */
export function buildWriteQuery(invocation: Invocation, defaultFieldManager: string): Record<string, string> {
  return {
    fieldManager: invocation.flags.text('field-manager') || defaultFieldManager,
    ...(getDryRunStrategy(invocation) === 'none' ? {} : { dryRun: 'All' }),
  }
}

/** Builds the query parameters for writing a user's manifest, including server-side field validation. */
export const buildManifestQuery = (
  invocation: Invocation,
  defaultFieldManager: string,
): Record<string, string> => ({
  ...buildWriteQuery(invocation, defaultFieldManager),
  fieldValidation: getValidationDirective(invocation),
})

function getValidationDirective({ flags }: Invocation): string {
  const value = flags.text('validate') || 'strict'
  if (value === 'strict' || parseBool(value) === true) return 'Strict'
  if (value === 'ignore' || parseBool(value) === false) return 'Ignore'
  if (value === 'warn') return 'Warn'
  throw failure(
    `invalid - validate option "${value}"; must be one of: strict (or true), warn, ignore (or false)`,
  )
}
