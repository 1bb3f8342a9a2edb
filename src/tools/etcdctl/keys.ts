// `etcdctl get`, `put` and `del`. Options are keyed by letter: `p` is `--prefix`, `L` is `--limit`, `c` is
// `--count-only`, `k` is `--keys-only`, `v` is `--print-value-only` and `w` is `--write-out`.

import { encodeBase64 } from '../../linux/encodings/base64.ts'
import type { Options } from '../../linux/shell/options.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { EtcdctlError, getKeyValues, sendRequest, toJsonLine } from './client.ts'
import { findEncryptedResources, formatStoredValue } from './encrypted-values.ts'

/** Returns the smallest key that sorts after all keys with this prefix. */
const getPrefixRangeEnd = (prefix: string): string =>
  prefix === ''
    ? '\uffff'
    : prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)

export function* get(options: Options): Task<string> {
  const [key = '', end] = options.operands
  if (key === '' && !options.has('p'))
    throw new EtcdctlError('get command needs one argument as key and an optional argument as range_end')
  const limit = Number(options.get('L') ?? 0)
  const rangeEnd = options.has('p') ? getPrefixRangeEnd(key) : end
  const request = { op: 'range', key: key === '' ? '/' : key, limit } as const
  const response = yield* sendRequest(
    options,
    rangeEnd === undefined ? request : { ...request, end: rangeEnd },
  )
  const keyValues = getKeyValues(response)
  if (options.has('c')) return `${keyValues.length}\n`
  const isValueOnly = options.has('v')
  const encryptionPrefixes = yield* findEncryptedResources()
  const encryptedSinceRevision =
    encryptionPrefixes.size === 0 ? 0 : yield* findApiserverStartRevision(options)
  if (options.get('w') === 'json')
    return toJsonLine({
      header: { revision: response.revision },
      kvs: keyValues.map((kv) => ({
        key: encodeBase64(kv.key),
        create_revision: kv.createRevision,
        mod_revision: kv.modRevision,
        version: kv.version,
        ...(options.has('k')
          ? {}
          : { value: encodeBase64(formatStoredValue(kv, encryptionPrefixes, encryptedSinceRevision)) }),
      })),
      count: keyValues.length,
    })
  return keyValues
    .map((kv) => {
      const value = formatStoredValue(kv, encryptionPrefixes, encryptedSinceRevision)
      // With `--keys-only`, etcdctl prints an empty line in place of each value.
      if (options.has('k')) return `${kv.key}\n\n`
      return isValueOnly ? `${value}\n` : `${kv.key}\n${value}\n`
    })
    .join('')
}

/**
 * Returns the create revision of the apiserver's mirror Pod, which the kubelet recreates when the apiserver
 * starts with new flags.
 */
function* findApiserverStartRevision(options: Options): Task<number> {
  const hostname = yield* step((system) => system.hostname)
  const key = `/registry/pods/kube-system/kube-apiserver-${hostname}`
  return getKeyValues(yield* sendRequest(options, { op: 'range', key, limit: 1 }))[0]?.createRevision ?? 0
}

/**
 * `etcdctl put`. Rejects keys under `/registry/`, because the simulated store holds structured objects there
 * rather than bytes.
 */
export function* put(options: Options): Task<string> {
  const [key, value] = options.operands
  if (key === undefined || value === undefined)
    throw new EtcdctlError('put command needs 1 argument and input from stdin or 2 arguments')
  if (key.startsWith('/registry/'))
    throw new EtcdctlError('only kube-apiserver can write Kubernetes objects here')
  yield* sendRequest(options, { op: 'txn', compare: [], success: [{ op: 'put', key, value }], failure: [] })
  return 'OK\n'
}

export function* remove(options: Options): Task<string> {
  const [key = '', end] = options.operands
  if (key === '')
    throw new EtcdctlError('del command needs one argument as key and an optional argument as range_end')
  const rangeEnd = options.has('p') ? getPrefixRangeEnd(key) : end
  const deleteOp = { op: 'delete', key, ...(rangeEnd === undefined ? {} : { end: rangeEnd }) } as const
  const { result } = yield* sendRequest(options, { op: 'txn', compare: [], success: [deleteOp], failure: [] })
  const [deleteResult] = result?.op === 'txn' ? result.responses : []
  return `${deleteResult?.op === 'delete' ? deleteResult.deleted : 0}\n`
}
