// A goal about ready Pods is met as soon as their status is stored. At that moment, their workload still
// shows the old count, and a failing Pod that they replace is still there.

import type { DiagramTables } from '../../../session/projections/diagram-tables.ts'
import type { Expectation } from '../../../session/scenarios/scenario.ts'

/** Returns false while the diagram appears to contradict an expectation that is met. */
export function agreesWithDiagram(expectation: Expectation, diagram: DiagramTables): boolean {
  if (!('pods' in expectation) || expectation.pods.ready === false) return true
  const { namespace, prefix } = expectation.pods
  const pods = diagram.pods
    .values()
    .filter((pod) => pod.namespace === namespace && pod.name.startsWith(prefix))
  // A Pod on a machine without power stays stale, so waiting for it wouldn't help.
  if (pods.some(({ state }) => state.summary === 'failed' || (state.isStale && state.summary !== 'lost')))
    return false
  const workload = diagram.workloads
    .values()
    .find(
      (candidate) =>
        candidate.namespace === namespace && `${candidate.name}-` === prefix && candidate.progress !== null,
    )
  if (workload?.progress == null || workload.progress.runsToCompletion) return true
  return (
    workload.progress.ready === pods.filter((pod) => pod.existsInApi && pod.ready && !pod.deleting).length
  )
}
