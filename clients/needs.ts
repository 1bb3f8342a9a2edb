// Takes away what the Pods of an installation need. A cluster in which everything comes up would prove nothing.
import type { Pod } from 'kubernetes-types/core/v1'
import { expect } from 'vitest'
import type { Cluster } from '../src/test-cluster/index.ts'
import { run, runWell } from './programs.ts'

/** A claim comes last, because it cannot be given back. */
const KINDS = ['secret', 'configmap', 'persistentvolumeclaim'] as const
type Kind = (typeof KINDS)[number]

interface Reference {
  readonly name?: string | undefined
  readonly optional?: boolean | undefined
}

/** The names of the objects of a kind without which a Pod cannot start. */
function neededBy({ spec }: Pod, kind: Kind): readonly string[] {
  const { volumes = [], containers = [], initContainers = [] } = spec ?? {}
  const all = [...initContainers, ...containers]
  const values = all.flatMap(({ env = [] }) => env.map(({ valueFrom }) => valueFrom))
  const sources = all.flatMap(({ envFrom = [] }) => envFrom)
  const mounted = new Set(all.flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name)))
  const used = volumes.filter(({ name }) => mounted.has(name))
  const projected = used.flatMap((volume) => volume.projected?.sources ?? [])
  const references: Readonly<Record<Kind, readonly (Reference | undefined)[]>> = {
    secret: [
      ...used.map(({ secret }) => ({ name: secret?.secretName, optional: secret?.optional })),
      ...projected.map(({ secret }) => secret),
      ...values.map((value) => value?.secretKeyRef),
      ...sources.map(({ secretRef }) => secretRef),
    ],
    configmap: [
      ...[...used, ...projected].map(({ configMap }) => configMap),
      ...values.map((value) => value?.configMapKeyRef),
      ...sources.map(({ configMapRef }) => configMapRef),
    ],
    persistentvolumeclaim: used.map((volume) => ({ name: volume.persistentVolumeClaim?.claimName })),
  }
  return references[kind].flatMap((one) => (one?.name === undefined || one.optional ? [] : [one.name]))
}

/** The Pods that a controller brings back. */
async function lastingPods(cluster: Cluster): Promise<readonly Pod[]> {
  const { items } = JSON.parse(await runWell(cluster, 'kubectl get pods -A -o json')) as { items: Pod[] }
  return items.filter(({ metadata }) => (metadata?.ownerReferences?.[0]?.kind ?? 'Job') !== 'Job')
}

/** `namespace/name` of the objects that the installation has brought. The cluster and programs would make their own again. */
async function installed(cluster: Cluster, kind: Kind): Promise<readonly string[]> {
  const line = '{.metadata.namespace}/{.metadata.name} {.metadata.managedFields[*].manager}{"\\n"}'
  const list = `kubectl get ${kind} -A --show-managed-fields -o jsonpath='{range .items[*]}${line}{end}'`
  const rows = (await runWell(cluster, list)).split('\n').map((row) => row.split(' '))
  return rows.flatMap(([key = '', ...by]) => (by.includes('helm') || by.includes('kubectl') ? [key] : []))
}

const isReady = ({ status }: Pod): boolean =>
  status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true

/** Takes one needed object of each kind away, and lets its Pods start anew. Returns what the Events said. */
export async function takeNeedsAway(cluster: Cluster): Promise<readonly string[]> {
  const said: string[] = []
  for (const kind of KINDS) {
    const needs = (pod: Pod): readonly string[] =>
      neededBy(pod, kind).map((name) => `${pod.metadata?.namespace}/${name}`)
    const pods = await lastingPods(cluster)
    const key = (await installed(cluster, kind)).find((one) => pods.flatMap(needs).includes(one))
    if (key === undefined) continue
    const [namespace, name] = key.split('/')
    const kubectl = `kubectl -n ${namespace}`
    const needy = (all: readonly Pod[]): readonly Pod[] => all.filter((pod) => needs(pod).includes(key))
    const names = needy(pods).map(({ metadata }) => `pod/${metadata?.name}`)
    const saved = await runWell(cluster, `${kubectl} get ${kind} ${name} -o json`)
    await runWell(cluster, `${kubectl} delete --wait=false ${kind}/${name} ${names.join(' ')}`)
    await cluster.advance('3m')

    const successors = needy(await lastingPods(cluster))
    expect(successors.length, `Pods that need ${kind} ${key}`).toBeGreaterThan(0)
    expect(successors.filter(isReady), `Pods that are ready without ${kind} ${key}`).toEqual([])
    const events = await runWell(cluster, `${kubectl} events --types=Warning --no-headers`)
    const why = new RegExp(`${kind} "${name}" (?:not found|is being deleted)`)
    expect(events).toMatch(why)
    said.push(why.exec(events)?.[0] ?? '')
    if (kind === 'persistentvolumeclaim') continue

    const back = await run(cluster, 'kubectl create -f -', saved.replace(/"resourceVersion": "\d+",?/, ''))
    expect(back.text).toContain('created')
    await cluster.advance('5m')
    const waiting = needy(await lastingPods(cluster)).filter((pod) => !isReady(pod))
    expect(waiting, `Pods that are not ready with ${kind} ${key} back`).toEqual([])
  }
  return said
}
