// The options that set the version of a list or watch. Models ValidateListOptions of
// apimachinery/pkg/apis/meta/internalversion and ParseResourceVersion of apiserver/pkg/storage.
import type { HttpRequest } from '../../api/http.ts'
import { parseInt64 } from '../../api/selectors/label-syntax.ts'
import { badRequest } from '../../api/status.ts'
import { validateListOptions } from './refusals.ts'
import { reject } from './rejection.ts'
import { isTrue } from './router.ts'

type Query = HttpRequest['query']

/** Refuses options that do not go together. Most requests have none of them. */
export function checkListOptions(query: Query, isWatch: boolean): void {
  const { resourceVersionMatch: match = '', sendInitialEvents } = query
  if (match !== '' || sendInitialEvents !== undefined) validateListOptions(query, isWatch)
}

/** True if a watch begins with the present objects. Since 1.34, a watch without a version asks for them, too. */
export function sendsPresent({ resourceVersion = '', sendInitialEvents }: Query): boolean {
  if (sendInitialEvents !== undefined) return isTrue(sendInitialEvents)
  return resourceVersion === '' || resourceVersion === '0'
}

/** A whole number among the options of a request; undefined: none is given. */
export function integerIn(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const number = parseInt64(text)
  if (number !== undefined) return Number(number)
  return reject(badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`))
}

/** Parses the resourceVersion; undefined: there is none. A text is the error. */
export function versionIn({ resourceVersion = '' }: Query): number | string | undefined {
  if (resourceVersion === '') return undefined
  const version = Number(resourceVersion)
  if (/^\d+$/.test(resourceVersion) && Number.isSafeInteger(version)) return version
  const quoted = JSON.stringify(resourceVersion)
  return `resourceVersion: Invalid value: ${quoted}: strconv.ParseUint: parsing ${quoted}: invalid syntax`
}
