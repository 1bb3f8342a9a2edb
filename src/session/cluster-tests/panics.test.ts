// Injects exceptions into individual components and tests how far each failure spreads.
import { expect, test } from 'vitest'
import { LAZY_APISERVER } from '../../cluster/apiserver/lazy.ts'
import { replicaSetController } from '../../cluster/controllers/replica-set/replica-set.ts'
import { createControllerManager } from '../../cluster/controllers/shared/controller-manager.ts'
import { lazyCode } from '../../entrypoints/backend/lazy-code.ts'
import { SimulatorInvariantError } from '../../simulator/assert.ts'
import type { LazyModuleKey } from '../../simulator/lazy-code.ts'
import { LazyCode } from '../../simulator/lazy-code.ts'
import type { Panic } from '../../simulator/panic.ts'
import type { Delivery, ProcessDefinition } from '../../simulator/process.ts'
import { SimulationFailure } from '../../simulator/simulation-failure.ts'
import type { SimulatorOptions } from '../../simulator/simulator-options.ts'
import { LAZY_TOOLS } from '../../tools/programs/lazy.ts'
import { log } from '../readers/log/index.ts'
import { Session } from '../session.ts'
import { createWorld } from '../world.ts'

const title = { en: 'Lab', 'zh-CN': '实验室' }
const scenario = {
  name: 'lab',
  title,
  about: title,
  seed: 1,
  settle: '20s',
  topology: { controlPlanes: 1, etcd: 1, nodes: 1 } as const,
  prepare: [],
  chapters: [],
  recap: [],
  challenges: [],
}
const defaultWorld = createWorld(scenario, 1, lazyCode)

const FILES = {
  'crd.yaml': `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: toys.example.com},
    spec: {group: example.com, scope: Namespaced, names: {kind: Toy, plural: toys},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`,
  'sets.yaml': ['bad', 'good']
    .map(
      (
        name,
      ) => `{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
        template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: web, image: nginx}]}}}}`,
    )
    .join('\n---\n'),
}

class Cluster {
  readonly panics: Panic[] = []
  readonly session: Session

  constructor(overrides: Partial<SimulatorOptions>) {
    const options = {
      ...defaultWorld.options,
      onPanic: (panic: Panic) => this.panics.push(panic),
      ...overrides,
    }
    this.session = new Session({ scenario, seed: 1, world: { ...defaultWorld, options } })
  }

  /** Runs a command line, advances by `seconds`, and returns the output and exit code. */
  run(line: string, seconds = 3): { readonly text: string; readonly exitCode: number | undefined } {
    const { session } = this
    const before = session.length
    session.kubectl(line, FILES)
    session.goTo(session.cursor + seconds * 1_000_000)
    const outputs = session.branch.recording
      .all()
      .slice(before)
      .flatMap((event) => (event.type === 'output' && 'stdout' in event ? [event] : []))
    return {
      text: outputs.map(({ stdout, stderr }) => stdout + stderr).join(''),
      exitCode: outputs.at(-1)?.exitCode,
    }
  }
}

const createThrower =
  (message = 'planted') =>
  (): never => {
    throw new TypeError(message)
  }

/** A `LazyCode` in which some exports of one lazy module are replaced. */
class PatchedLazyCode<T> extends LazyCode {
  private readonly patchedKey: LazyModuleKey<unknown>

  constructor(moduleKey: LazyModuleKey<T>, createOverrides: (code: T) => Partial<T>) {
    super()
    this.patchedKey = moduleKey
    this.set(moduleKey, { ...lazyCode.get(moduleKey), ...createOverrides(lazyCode.get(moduleKey)) })
  }

  override get<Code>(moduleKey: LazyModuleKey<Code>): Code {
    return moduleKey === this.patchedKey ? super.get(moduleKey) : lazyCode.get(moduleKey)
  }
}

const throwInValidation = (message?: string) => ({
  lazyCode: new PatchedLazyCode(LAZY_APISERVER, ({ rules }) => ({
    rules: { ...rules, validateDefinition: createThrower(message) },
  })),
})

/** Makes processes of the given kind throw on every message that contains `marker`. */
function throwInProcess(
  kind: string,
  marker: string,
  fail: () => never = createThrower(),
): Partial<SimulatorOptions> {
  const { definitions } = defaultWorld.options
  const original = definitions[kind] ?? expect.fail(`no process ${kind}`)
  const shouldThrow = ({ message }: Delivery): boolean => JSON.stringify(message).includes(marker)
  const patched: ProcessDefinition = {
    ...original,
    handle: (state, delivery, context) =>
      shouldThrow(delivery) ? fail() : original.handle(state, delivery, context),
  }
  return { definitions: { ...definitions, [kind]: patched } }
}

test('an exception in a request returns 500, stores nothing, and appears in the trace and the log', () => {
  const cluster = new Cluster(throwInValidation())
  expect(cluster.run('create -f crd.yaml').text).toMatch(/InternalError.*caused apiserver to panic/)
  expect(cluster.run('get crds').text).toBe('No resources found\n')
  const during = 'POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions'
  expect(cluster.session.branch.recording.all().filter(({ type }) => type === 'panic')).toMatchObject([
    { process: 'kube-apiserver-1', during, message: 'planted' },
  ])
  expect(log(cluster.session).filter(({ kind }) => kind === 'panicked')).toMatchObject([
    { actor: 'apiserver' },
  ])
  expect(cluster.panics).toHaveLength(1)
})

test('an exception in a request that is handled without a task also returns 500', () => {
  const cluster = new Cluster({
    lazyCode: new PatchedLazyCode(LAZY_APISERVER, () => ({ metrics: createThrower() })),
  })
  expect(cluster.run('get --raw /metrics').text).toContain('caused apiserver to panic')
  expect(cluster.run('get --raw /readyz').text).toContain('ok')
})

test('the digest does not depend on the error message of the JavaScript engine', () => {
  const digests = ['x is undefined', 'Cannot read properties of undefined'].map((message) => {
    const cluster = new Cluster(throwInValidation(message))
    cluster.run('create -f crd.yaml')
    return cluster.session.branch.simulator.digest
  })
  expect(digests[0]).toBe(digests[1])
})

test('an exception in a reconcile fails only that key, which is retried', () => {
  const manager = createControllerManager([
    {
      ...replicaSetController,
      sync: (key) => (key.endsWith('/bad') ? createThrower()() : replicaSetController.sync(key)),
    },
  ])
  const cluster = new Cluster({
    definitions: { ...defaultWorld.options.definitions, [manager.kind]: manager as ProcessDefinition },
  })
  cluster.run('create serviceaccount default')
  cluster.run('create -f sets.yaml')
  expect(cluster.run('get pods -o name').text).toMatch(/^pod\/good-\w+\n$/)
  expect(cluster.panics.length).toBeGreaterThan(3)
  expect(new Set(cluster.panics.map(({ during }) => during))).toEqual(
    new Set(['sync/replicaset-controller default/bad']),
  )
})

test('an exception in a terminal command fails only that command and preserves the files', () => {
  const cluster = new Cluster({
    lazyCode: new PatchedLazyCode(LAZY_TOOLS, ({ quick }) => ({ quick: { ...quick, jq: createThrower() } })),
  })
  cluster.run('echo kept > note')
  expect(cluster.run('jq . note')).toEqual({ text: expect.stringContaining('a bug in Vitrine'), exitCode: 2 })
  expect(cluster.run('cat note')).toEqual({ text: 'kept\n', exitCode: 0 })
})

test('any other exception crashes its process, which then restarts', () => {
  const cluster = new Cluster(throwInProcess('kube-scheduler', 'poison'))
  cluster.run('run poison --image=nginx')
  cluster.run('delete pod poison')
  cluster.run('run web --image=nginx', 60)
  expect(cluster.panics).toMatchObject([{ process: 'kube-scheduler-1' }])
  expect(cluster.run('get pod web').text).toContain('Running')
})

const throwSimulatorError = (): never => {
  throw new SimulatorInvariantError('planted')
}

test.each<[string, Partial<SimulatorOptions>]>([
  ['in etcd', throwInProcess('etcd', 'toys.example.com')],
  ['in the simulator', throwInProcess('kube-apiserver', 'toys.example.com', throwSimulatorError)],
  ['without an onPanic handler (as in tests and the fuzzer)', { ...throwInValidation(), onPanic: undefined }],
])('an exception %s stops the simulation', (_where, overrides) => {
  expect(() => new Cluster(overrides).run('create -f crd.yaml')).toThrow(SimulationFailure)
})
