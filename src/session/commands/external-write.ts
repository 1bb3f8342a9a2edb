// Identifies the object that a request from an external program modifies. Reads and routine background writes
// are ignored.
import { parseApiPath } from '../projections/facts.ts'

/** Resources that programs write routinely for heartbeats and reporting, without any user action. */
const BACKGROUND_RESOURCES: ReadonlySet<string> = new Set(['leases', 'events'])
const IGNORED_SUBRESOURCES: ReadonlySet<string> = new Set([
  'status',
  'token',
  'exec',
  'attach',
  'portforward',
])
const READ_METHODS: ReadonlySet<string> = new Set(['GET', 'HEAD', 'OPTIONS'])

/** Returns the parsed API path, or null if the request is not a write that counts as a user action. */
export function parseExternalWrite(method: string, path: string): ReturnType<typeof parseApiPath> | null {
  if (READ_METHODS.has(method)) return null
  const target = parseApiPath(path)
  const { resource, subresource } = target
  if (BACKGROUND_RESOURCES.has(resource) || IGNORED_SUBRESOURCES.has(subresource)) return null
  // A review, such as a TokenReview, is sent with POST but stores nothing.
  return resource.endsWith('reviews') ? null : target
}
