// Explains why an experiment run failed. Usually, kube-apiserver rejected the combination of parameter
// values.

import type { Session } from '../../../session/session.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import { isMessage } from '../../../simulator/trace.ts'

/** Keeps the field name and the reason, and drops the object, field path and value. */
function shortenApiError(error: string): string {
  const parts = error.split(': ')
  const field = parts[parts.indexOf('Invalid value') - 1]?.split('.').at(-1)
  return [field ?? [], parts.at(-1) ?? []].flat().join(' ').replaceAll('`', '')
}

/** Returns undefined if the script ran without failures. */
export function describeRunFailure({ script, branch }: Session): LocalizedText | undefined {
  const [failure] = script.resultsOf(branch).flatMap(({ failures }) => failures)
  if (failure === undefined) return undefined
  const error = branch.recording
    .all()
    .flatMap((event) => (!isMessage(event) && event.type === 'output' ? event.stderr.split('\n') : []))
    .find((line) => line.startsWith('Error from server') || line.includes('" is invalid: '))
  if (error === undefined) return failure.text
  const reason = shortenApiError(error)
  return text(
    `kube-apiserver rejected this setting: ${reason}.`,
    `kube-apiserver 拒绝了这个设置：${reason}。`,
  )
}
