import { expect, test } from 'vitest'
import type { TraceEvent } from '../../simulator/trace.ts'
import { createEmptyDiagram, reduceDiagram } from './diagram.ts'

/** Builds a partial event, because the reducer reads only a few fields. */
const event = (fields: object): TraceEvent => fields as TraceEvent

test('counts the restarts of a Docker container beyond its retained runs', () => {
  const runs = Array.from({ length: 7 }, () => ['container-started', 'container-exited'])
  const diagram = ['sandbox-created', ...runs.flat()]
    .map((step, at) => event({ type: 'runtime', step, at, uid: 'a', pod: 'server/web', container: 'web' }))
    .reduce(reduceDiagram, createEmptyDiagram({ hosts: [{ name: 'server', role: 'docker' }], processes: [] }))
  expect(diagram.pods.get('a')?.restarts).toBe(6)
})
