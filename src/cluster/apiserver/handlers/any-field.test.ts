import { expect, test } from 'vitest'
import type { Json } from '../../../simulator/json.ts'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import type { FieldType } from '../../api/schema/schema.ts'
import { getStructFields } from '../../api/schema/schema.ts'
import type { Status } from '../../api/status.ts'
import { SERVED_KINDS } from '../served-kinds/served-kinds.ts'
import { ApiserverHarness } from '../testing/apiserver-harness.ts'

type Path = readonly (string | number)[]
interface EdgeCase {
  readonly path: Path
  readonly value: Json
}

/** Yields edge-case values for every field. Each struct type is visited only once. */
function* generateEdgeCases(type: FieldType, path: Path, visitedTypes: Set<string>): Generator<EdgeCase> {
  switch (type.form) {
    case 'struct': {
      yield { path, value: {} }
      if (visitedTypes.has(type.name)) return
      visitedTypes.add(type.name)
      for (const [name, field] of getStructFields(type.name) ?? [])
        yield* generateEdgeCases(field, [...path, name], visitedTypes)
      return
    }
    case 'list':
      yield { path, value: [null] }
      return yield* generateEdgeCases(type.item, [...path, 0], visitedTypes)
    case 'map':
      yield { path, value: JSON.parse('{"":"1","__proto__":"1","constructor":"1"}') }
      return yield* generateEdgeCases(type.item, [...path, 'x'], visitedTypes)
    case 'scalar':
      for (const value of ['', 'constructor', '__proto__', 0, -1, 2 ** 31 - 1, true]) yield { path, value }
  }
}

const withValue = (object: Json | undefined, [name, ...rest]: Path, value: Json): Json => {
  if (name === undefined) return value
  if (typeof name === 'number') return [withValue(undefined, rest, value)]
  const original = object as Readonly<Record<string, Json>> | undefined
  return { ...original, [name]: withValue(original?.[name], rest, value) }
}

const PODS = '/api/v1/namespaces/default/pods'
const CONTAINERS = [{ name: 'app', image: 'nginx' }]
const TEMPLATE = { metadata: { labels: { app: 'web' } }, spec: { containers: CONTAINERS } }
const WORKLOAD = { selector: { matchLabels: { app: 'web' } }, template: TEMPLATE }
const SPECS: Readonly<Record<string, Json>> = {
  Pod: { containers: CONTAINERS },
  Service: { ports: [{ port: 80 }] },
  Deployment: WORKLOAD,
  ReplicaSet: WORKLOAD,
}

test.each(sampleRows(SERVED_KINDS, 6).map(({ definition }) => definition))(
  'edge-case field values in a $kind never cause a server error',
  (definition) => {
    const { group, version, kind, resource, namespaced } = definition
    const harness = new ApiserverHarness({ silent: true })
    const root = group === '' ? `/api/${version}` : `/apis/${group}/${version}`
    const path = `${root}/${namespaced ? 'namespaces/default/' : ''}${resource}`
    const spec = SPECS[kind]
    let counter = 0
    for (const edgeCase of generateEdgeCases({ form: 'struct', name: kind }, [], new Set())) {
      const baseObject = { metadata: { name: `odd-${counter++}` }, ...(spec === undefined ? {} : { spec }) }
      const { status } = harness.call('POST', path, {
        body: withValue(baseObject, edgeCase.path, edgeCase.value),
      })
      expect(status, JSON.stringify(edgeCase)).toBeLessThan(500)
    }
  },
)

const makeLongList = <T>(item: (index: number) => T): readonly T[] =>
  Array.from({ length: 15_000 }, (_, i) => item(i))

test.each<[string, Json, number]>([
  ['services', { type: 'NodePort', ports: makeLongList((i) => ({ name: `p${i}`, port: i + 1 })) }, 500],
  [
    'pods',
    {
      containers: CONTAINERS,
      topologySpreadConstraints: makeLongList((i) => ({
        topologyKey: `zone-${i}`,
        maxSkew: 1,
        whenUnsatisfiable: 'DoNotSchedule',
      })),
    },
    201,
  ],
])('responds to %s with very long lists', (resource, spec, status) => {
  const harness = new ApiserverHarness({ silent: true })
  const path = `/api/v1/namespaces/default/${resource}`
  expect(harness.call('POST', path, { body: { metadata: { name: 'long' }, spec } }).status).toBe(status)
})

test('reports at most 1,000 validation errors', () => {
  const volumeMounts = new Array(100_000).fill({})
  const body = { metadata: { name: 'wrong' }, spec: { containers: [{ ...CONTAINERS[0], volumeMounts }] } }
  const { status, body: responseBody } = new ApiserverHarness({ silent: true }).call('POST', PODS, { body })
  expect(status).toBe(422)
  expect((responseBody as Status).details?.causes).toHaveLength(1_000)
})

test('rejects a CRD whose version name is null or a number', () => {
  const harness = new ApiserverHarness({ silent: true })
  const statusFor = (name: Json): number =>
    harness.call('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      body: { metadata: { name: 'shops.example.com' }, spec: { versions: [{ name, schema: null }] } },
    }).status
  expect([statusFor(null), statusFor(1)]).toEqual([422, 400])
})
