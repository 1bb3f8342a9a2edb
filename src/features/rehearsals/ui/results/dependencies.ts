// Finds the Services that were down while a component depended on them. A stub keeps responding without its
// database, so its own measurements don't show that the real application would be available.

import type {
  ApplicationCall,
  ApplicationService,
  ApplicationWorkload,
} from '../../../../session/protocol/views.ts'
import type { RehearsalResult } from '../../shared/report.ts'
import type { Component } from './rows.ts'

interface CallGraph {
  readonly workloads: readonly Pick<ApplicationWorkload, 'key' | 'services'>[]
  readonly services: readonly Pick<ApplicationService, 'key' | 'id' | 'name'>[]
  readonly calls: readonly Pick<ApplicationCall, 'from' | 'to'>[]
}

/** Returns the names of those Services, including indirect dependencies. */
export function findDownDependencies(
  { workloads, services, calls }: CallGraph,
  component: Component,
  run: RehearsalResult,
): readonly string[] {
  // The loop also visits the Services that it adds.
  const reached = new Set(component.services)
  for (const id of reached) {
    const callers = workloads.filter((workload) => workload.services.includes(id)).map(({ key }) => key)
    const callees = calls.filter(({ from }) => callers.includes(from)).map(({ to }) => to)
    for (const service of services) if (callees.includes(service.key)) reached.add(service.id)
  }
  return services
    .filter(({ id }) => reached.has(id) && !component.services.includes(id))
    .filter(({ id }) => run.services.some(({ service, downSeconds }) => service === id && downSeconds > 0))
    .map(({ name }) => name)
}
