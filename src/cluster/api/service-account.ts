// The directory in which the programs of a Pod find the token of its ServiceAccount.
import type { Volume } from './objects.ts'

export const SERVICE_ACCOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount'

/** The start of the name of the volume that admission adds for the token. */
export const ACCOUNT_VOLUME = 'kube-api-access-'

/**
 * True for the volume that admission adds for the service account's token. Every Pod has it, so the runtime knows its contents
 * without being told.
 */
export const isAccount = ({ name, projected }: Volume): boolean =>
  projected !== undefined && name.startsWith(ACCOUNT_VOLUME)
