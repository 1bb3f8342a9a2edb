// Writes addresses of the page. They keep its file name: a folder on a disk has no index page, and the reader may have renamed the file.

import { hasPackedLesson } from './page-files.ts'

/** A single file with a lesson opens at that lesson. This parameter asks for its start page instead. */
export const START_PAGE = 'start'

/**
 * The page with exactly this query.
 * @param query without the `?`
 */
export function pageWith(query: URLSearchParams | string): string {
  const page = `./${globalThis.location?.pathname.split('/').at(-1) ?? ''}`
  return String(query) === '' ? page : `${page}?${query}`
}

/** @param query how the start page is shown, such as its language */
export const startPageWith = (query: URLSearchParams): string =>
  pageWith(hasPackedLesson ? new URLSearchParams([...query, [START_PAGE, '1']]) : query)

/** The page with these parameters, in the language that its address names now. */
export function addressWith(parameters: Readonly<Record<string, string>>): string {
  const query = new URLSearchParams(parameters)
  const language = new URLSearchParams(window.location.search).get('lang')
  if (language !== null) query.set('lang', language)
  return pageWith(query)
}

/** True if only this computer can open the address: it names a file, or a server on the loopback. */
export function isLocal(address: string): boolean {
  const { protocol, hostname } = new URL(address)
  return !/^https?:$/.test(protocol) || /^(127(\.\d+){3}|\[::1\]|0\.0\.0\.0|(.+\.)?localhost)$/.test(hostname)
}
