// The values that a container gets from a ConfigMap or Secret.
import { decodeBase64 } from '../../linux/encodings/base64.ts'
import type { ConfigMap, Labels, Secret } from './objects.ts'

const decodeValues = (data: Labels = {}): Labels =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, decodeBase64(value) ?? '']))

/** A ConfigMap's `binaryData` is available only in volumes, because environment variables hold text. */
export function decodeConfigData(object: ConfigMap | Secret, isForVolume: boolean): Labels {
  const { data = {} } = object
  if (object.kind !== 'ConfigMap') return decodeValues(data)
  return isForVolume && 'binaryData' in object ? { ...decodeValues(object.binaryData), ...data } : data
}
