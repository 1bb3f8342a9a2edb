// Simulates encryption at rest in `etcdctl` output. The simulated etcd stores all objects in plaintext, so
// this module scrambles the objects that a real apiserver would have encrypted: those written after the
// apiserver started with an encryption configuration.

import { hashText } from '../../cluster/api/formats/hash-text.ts'
import { STORAGE_PATHS } from '../../cluster/api/storage-paths.ts'
import { EXTRA_KINDS, KINDS } from '../../cluster/apiserver/kinds/index.ts'
import type { KeyValue } from '../../cluster/etcd/messages.ts'
import { tryReadFile } from '../../linux/shell/file-steps.ts'
import type { Json } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { readYaml, YamlReadError } from '../shared/bounded-yaml.ts'
import { getArray, getMap, getString } from '../shared/fields.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'

const ENCRYPTION_CONFIG_FLAG = '--encryption-provider-config='

/**
 * The `k8s:enc:` value prefixes in the configuration's order, or null for the `identity` provider. A key is a
 * pattern such as `secrets`, `deployments.apps`, `*.apps`, `*.` (the core group) or `*.*`.
 */
type EncryptionPrefixes = ReadonlyMap<string, string | null>

/** Only the first provider encrypts. The others are used only for decryption. */
export function parseEncryptionPrefixes(configuration: string): EncryptionPrefixes {
  const prefixes = new Map<string, string | null>()
  try {
    const [document] = readYaml(configuration)
    for (const group of getArray(document?.value as Json | undefined, 'resources')) {
      const firstProvider = getMap(getArray(group, 'providers')[0])
      const [provider = 'identity', settings] = Object.entries(firstProvider)[0] ?? []
      const name = getString(settings, 'keys', 0, 'name') || getString(settings, 'name')
      const prefix = provider === 'identity' ? null : `k8s:enc:${provider}:v1:${name}:`
      for (const resource of getArray(group, 'resources'))
        if (typeof resource === 'string' && !prefixes.has(resource)) prefixes.set(resource, prefix)
    }
  } catch (error) {
    if (!(error instanceof YamlReadError)) throw error
  }
  return prefixes
}

/** Finds the encrypted resources from the flags of the apiserver on this machine. */
export function* findEncryptedResources(): Task<EncryptionPrefixes> {
  const { processes } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const command = processes.find((process) => process.command[0] === 'kube-apiserver')?.command ?? []
  const path = command
    .find((arg) => arg.startsWith(ENCRYPTION_CONFIG_FLAG))
    ?.slice(ENCRYPTION_CONFIG_FLAG.length)
  const file = path === undefined ? { text: '' } : yield* tryReadFile(path)
  return 'text' in file ? parseEncryptionPrefixes(file.text) : new Map()
}

/** Lists the patterns that match the object at an etcd key. */
function listMatchingPatterns(key: string): readonly string[] {
  const kind = [...KINDS.all, ...EXTRA_KINDS].find(({ resource }) =>
    key.startsWith(`/registry/${STORAGE_PATHS[resource] ?? resource}/`),
  )
  // A custom object is stored under `/registry/GROUP/RESOURCE/`.
  const [, , customGroup, customResource] = key.split('/')
  const { group, resource } = kind ?? { group: customGroup, resource: customResource }
  return [group === '' ? `${resource}` : `${resource}.${group}`, `*.${group}`, '*.*']
}

/** The first matching entry wins, so an earlier `identity` entry exempts a resource from a wildcard. */
function findPrefix(key: string, prefixes: EncryptionPrefixes): string | null {
  if (prefixes.size === 0 || !key.startsWith('/registry/')) return null
  const patterns = listMatchingPatterns(key)
  for (const [pattern, prefix] of prefixes) if (patterns.includes(pattern)) return prefix
  return null
}

/**
 * Returns the value as etcd would store it, either in plaintext or encrypted.
 * @param sinceRevision the revision at which the apiserver started encrypting
 */
export function formatStoredValue(
  { key, value, modRevision }: KeyValue,
  prefixes: EncryptionPrefixes,
  sinceRevision: number,
): string {
  const plaintext = typeof value === 'string' ? value : JSON.stringify(value)
  const prefix = findPrefix(key, prefixes)
  if (prefix === null || modRevision < sinceRevision) return plaintext
  const blocks = plaintext.match(/[\s\S]{1,16}/g) ?? []
  return prefix + blocks.map((block, index) => hashText(`${index}${block}`)).join('')
}
