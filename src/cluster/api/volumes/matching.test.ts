// The choice of a volume for a claim. After pkg/controller/volume/persistentvolume/index_test.go.
import { expect, test } from 'vitest'
import { asResourceVersion, asUid } from '../objects.ts'
import { bestVolume } from './matching.ts'
import type { ClaimSpec, PersistentVolume, PersistentVolumeClaim, VolumeSpec } from './objects.ts'

const meta = (name: string) => ({
  name,
  uid: asUid(`uid-${name}`),
  resourceVersion: asResourceVersion(1),
  creationTimestamp: '',
})

const claim = (spec: Partial<ClaimSpec> = {}): PersistentVolumeClaim => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { ...meta('data'), namespace: 'default' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '3Gi' } }, ...spec },
  status: { phase: 'Pending' },
})

const volume = (name: string, spec: Partial<VolumeSpec> = {}, phase = 'Available'): PersistentVolume => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { ...meta(name), labels: { disk: name } },
  spec: { accessModes: ['ReadWriteOnce', 'ReadOnlyMany'], capacity: { storage: '10Gi' }, ...spec },
  status: { phase },
})

const sized = (name: string, storage: string) => volume(name, { capacity: { storage } })
const on = (node: string): Partial<VolumeSpec> => {
  const isThere = { key: 'kubernetes.io/hostname', operator: 'In', values: [node] }
  return { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [isThere] }] } } }
}
const of = (name: string, uid?: string): Partial<VolumeSpec> => ({
  claimRef: { namespace: 'default', name, ...(uid === undefined ? {} : { uid }) },
})

test.each<[why: string, volumes: readonly PersistentVolume[], spec: Partial<ClaimSpec>, name?: string]>([
  ['the smallest that is large enough', [sized('a', '9Gi'), sized('b', '4Gi'), sized('c', '1Gi')], {}, 'b'],
  ['3000Mi are less than 3Gi', [sized('a', '3000Mi')], {}],
  ['a mode that it has', [volume('a')], { accessModes: ['ReadOnlyMany'] }, 'a'],
  ['a mode that it lacks', [volume('a')], { accessModes: ['ReadWriteMany'] }],
  [
    'the same class',
    [volume('a'), volume('b', { storageClassName: 'slow' })],
    { storageClassName: 'slow' },
    'b',
  ],
  ['no class is a class, too', [volume('a', { storageClassName: 'slow' })], { storageClassName: '' }],
  ['another volume mode', [volume('a', { volumeMode: 'Block' })], {}],
  ['labels', [volume('a'), volume('b')], { selector: { matchLabels: { disk: 'b' } } }, 'b'],
  ['somebody has it', [volume('a', of('other', 'uid-other'), 'Bound')], {}],
  ['somebody had it', [volume('a', of('data', 'uid-of-another-data'), 'Released')], {}],
  ['reserved for it, however large', [sized('a', '3Gi'), volume('b', of('data'))], {}, 'b'],
  ['reserved for somebody else', [volume('a', of('other'))], {}],
  ['not known yet', [volume('a', {}, 'Pending')], {}],
])('%s', (_why, volumes, spec, name) => {
  const wanted = { claim: claim(spec), node: null, onlyReserved: false }
  expect(bestVolume(volumes, wanted)?.metadata.name).toBe(name)
})

test('a Pod on a node needs a volume that can be reached there, and that nobody is promised', () => {
  const volumes = [volume('a', on('node-1')), volume('b', on('node-2')), volume('c', on('node-2'))]
  const node = { metadata: { name: 'node-2', labels: { 'kubernetes.io/hostname': 'node-2' } } }
  const best = (taken: ReadonlySet<string>, onlyReserved = false) =>
    bestVolume(volumes, { claim: claim(), node, onlyReserved, taken })?.metadata.name
  expect(best(new Set())).toBe('b')
  expect(best(new Set(['b']))).toBe('c')
  expect(best(new Set(), true)).toBeUndefined()
})
