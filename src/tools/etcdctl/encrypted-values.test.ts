import { expect, test } from 'vitest'
import type { KeyValue } from '../../cluster/etcd/messages.ts'
import { formatStoredValue, parseEncryptionPrefixes } from './encrypted-values.ts'

const PATHS = ['secrets', 'services/specs', 'events', 'deployments', 'example.com/shops']

test.each([
  ['secrets', ['secrets']],
  ['services', ['services/specs']],
  ['deployments', []],
  ['deployments.apps', ['deployments']],
  ['shops.example.com', ['example.com/shops']],
  ['*.apps', ['deployments']],
  ['*.', ['secrets', 'services/specs']],
  ['*.*', ['secrets', 'services/specs', 'deployments', 'example.com/shops']],
])('with Events exempted, %s encrypts %j', (pattern, expectedPaths) => {
  const prefixes = parseEncryptionPrefixes(`
    resources:
      - { resources: [events], providers: [identity: {}] }
      - { resources: ['${pattern}'], providers: [aescbc: { keys: [name: key1] }] }`)
  const isEncrypted = (path: string): boolean => {
    const entry = { key: `/registry/${path}/default/a`, value: 'text', modRevision: 1 } as KeyValue
    return formatStoredValue(entry, prefixes, 0).startsWith('k8s:enc:aescbc:v1:key1:')
  }
  expect(PATHS.filter(isEncrypted)).toEqual(expectedPaths)
})
