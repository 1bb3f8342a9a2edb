// Finds the object that a program outside the cluster changes with a request. Ignores reads, and writes that programs repeat all the time.
import { parseApiPath } from '../projections/facts.ts'

/** Signs of life, reports and questions: no user has asked for them. */
const CHORES: ReadonlySet<string> = new Set(['leases', 'events'])
const OWN_REPORTS: ReadonlySet<string> = new Set(['status', 'token', 'exec', 'attach', 'portforward'])
const READING: ReadonlySet<string> = new Set(['GET', 'HEAD', 'OPTIONS'])

/** Null if the request makes no change that counts as a user action. */
export function outsideWrite(method: string, path: string): ReturnType<typeof parseApiPath> | null {
  if (READING.has(method)) return null
  const place = parseApiPath(path)
  const { resource, subresource } = place
  return CHORES.has(resource) || OWN_REPORTS.has(subresource) || resource.endsWith('reviews') ? null : place
}
