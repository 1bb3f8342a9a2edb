// Tracks current kube-apiserver errors whose cause isn't visible in any object or fault.
import type { ResponseMessage } from '../../cluster/api/messages.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import type { View } from './view.ts'

export interface ApiErrors {
  /** The clients whose last response was a 401, received since `repairedAt`. */
  readonly unauthorized: readonly string[]
  /** True after etcd rejects a write for lack of space, until a put succeeds or `disk-full` heals. */
  readonly isEtcdFull: boolean
  /**
   * The time at which a fault last healed or a machine came back up, in microseconds. Earlier errors may be
   * stale.
   */
  readonly repairedAt: number
}

export const apiErrors: View<ApiErrors> = {
  initial: { unauthorized: [], isEtcdFull: false, repairedAt: 0 },
  reduce: reduceErrors,
}

function reduceErrors(errors: ApiErrors, event: TraceEvent): ApiErrors {
  if (event.type === 'storage' && !isMessage(event))
    return errors.isEtcdFull && event.op === 'put' ? { ...errors, isEtcdFull: false } : errors
  if ((event.type === 'fault' || event.type === 'host') && !isMessage(event)) {
    const isRepair = event.step === 'healed' || event.step === 'up'
    if (!isRepair) return errors
    const freesSpace = event.type === 'fault' && event.fault === 'disk-full'
    return { unauthorized: [], isEtcdFull: errors.isEtcdFull && !freesSpace, repairedAt: event.at }
  }
  if (event.type !== 'response' || !isMessage(event)) return errors
  const { status, body } = (event.message as ResponseMessage).response
  if (status >= 500 && !errors.isEtcdFull && JSON.stringify(body ?? '').includes('database space exceeded'))
    return { ...errors, isEtcdFull: true }
  const { unauthorized } = errors
  const isUnauthorized = status === 401
  const wasUnauthorized = unauthorized.includes(event.to)
  if (isUnauthorized === wasUnauthorized) return errors
  return {
    ...errors,
    unauthorized: isUnauthorized
      ? [...unauthorized, event.to]
      : unauthorized.filter((client) => client !== event.to),
  }
}
