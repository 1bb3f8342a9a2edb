// Pure functions that decide which diagram items get diagnosis pins, the numbered markers of root causes. An
// item is identified by a machine or process name, by `etcd`, or by an object key (`pods/default/web`).

import type { PodView, Problem, ProcessView } from '../../../../session/protocol/views.ts'

/** Converts `Ingress/default/web` to `ingresses/default/web`. Other names are returned unchanged. */
function toItemKey(subject: string, { resourceByKind }: DiagramItems): string {
  const [kind = '', ...rest] = subject.split('/')
  return Object.hasOwn(resourceByKind, kind) ? [resourceByKind[kind], ...rest].join('/') : subject
}

interface DiagramItems {
  readonly resourceByKind: Readonly<Record<string, string>>
  readonly pods: Readonly<Record<string, Pick<PodView, 'namespace' | 'name' | 'node'>>>
  readonly processes: Readonly<Record<string, Pick<ProcessView, 'host'>>>
  readonly members: Readonly<Record<string, unknown>>
}

/**
 * Returns the rendered item that represents `subject`, the component or object that a problem concerns. Falls
 * back to its machine or, for `etcd`, to the first rendered member.
 */
export function findRenderedItem(
  subject: string,
  items: DiagramItems,
  isRendered: (name: string) => boolean,
): string | undefined {
  const key = toItemKey(subject, items)
  if (isRendered(key)) return key
  const pod = Object.values(items.pods).find(({ namespace, name }) => key === `pods/${namespace}/${name}`)
  const machine = pod?.node ?? items.processes[key]?.host ?? key.split('/')[0] ?? ''
  return [machine, ...(key === 'etcd' ? Object.keys(items.members) : [])].find(isRendered)
}

const collectRootCauses = (problem: Problem): readonly Problem[] =>
  problem.causes.length === 0 ? [problem] : problem.causes.flatMap(collectRootCauses)

/** Maps each rendered item to its root cause numbers, in ascending order. */
export function placePins(
  problems: readonly Problem[],
  findItem: (subject: string) => string | undefined,
): ReadonlyMap<string, readonly number[]> {
  const pins = new Map<string, readonly number[]>()
  for (const { number, pins: subjects = [] } of problems.flatMap(collectRootCauses))
    for (const name of subjects.map(findItem)) {
      if (name === undefined || number === undefined) continue
      pins.set(
        name,
        [...new Set([...(pins.get(name) ?? []), number])].sort((a, b) => a - b),
      )
    }
  return pins
}
