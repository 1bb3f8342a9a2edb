// The official WordPress image connects to its database for each page. Only that connection is modeled; the pages are stubs.

import type { DatabaseQuery } from '../../linux/shell/programs/databases/protocol.ts'
import { stubNotice } from '../../linux/shell/unknown-program.ts'
import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import { isJsonObject, parseJson } from '../../simulator/json.ts'
import { parseImage } from './image-reference.ts'

/** Before 5.7, the entrypoint logged in as root by default and created the database. */
const LEGACY_TAG = /^(?:4|5\.[0-6])\b/

/**
 * Builds the database query for a page load. Returns null if no `WORDPRESS_` variable is set, because the
 * entrypoint then writes no `wp-config.php`.
 */
export function buildDatabaseQuery(
  image: string,
  environment: ReadonlyMap<string, string>,
  readFile: (path: string) => string,
): Omit<NetworkRequest, 'timeoutSeconds'> | null {
  if (![...environment.keys()].some((name) => name.startsWith('WORDPRESS_'))) return null
  const readSetting = (name: string): string | undefined => {
    const path = environment.get(`WORDPRESS_DB_${name}_FILE`)
    return path === undefined ? environment.get(`WORDPRESS_DB_${name}`) : readFile(path).trimEnd()
  }
  const isLegacy = LEGACY_TAG.test(parseImage(image).tag)
  const [host, port] = (readSetting('HOST') ?? 'mysql').split(':')
  const query: DatabaseQuery = {
    statement: isLegacy ? 'show databases' : `use ${readSetting('NAME') ?? 'wordpress'}`,
    database: '',
    user: readSetting('USER') ?? (isLegacy ? 'root' : 'example username'),
    password: readSetting('PASSWORD') ?? (isLegacy ? '' : 'example password'),
  }
  return {
    protocol: 'tcp',
    host: host || 'localhost',
    port: Number(port) || 3306,
    body: JSON.stringify(query),
  }
}

/** @param result The result of the database query, or null if WordPress is not configured. */
export function renderWordPress(
  { path = '/' }: NetworkRequest,
  result: NetworkResponse | null,
): NetworkResponse {
  const page = (status: number, title: string, headers = {}): NetworkResponse => ({
    kind: 'answered',
    address: '',
    status,
    headers: { 'content-type': 'text/html; charset=UTF-8', ...headers },
    body: `<h1>${title}</h1>\n<p>${stubNotice('wordpress')}</p>\n`,
  })
  if (result !== null && hasFailed(result)) return page(500, 'Error establishing a database connection')
  const location = result === null ? '/wp-admin/setup-config.php' : '/wp-admin/install.php'
  const title = result === null ? 'WordPress has no database settings' : 'WordPress installation'
  return path.startsWith(location) ? page(200, title) : page(302, title, { location })
}

function hasFailed(result: NetworkResponse): boolean {
  if (result.kind !== 'answered') return true
  const body = parseJson(result.body)
  return isJsonObject(body) && body.error !== undefined
}
