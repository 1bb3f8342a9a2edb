// Drains a node or rolls out a Deployment as one step of a differential test case. It uses plain API requests
// and shares no code with `vitrine rehearse`, whose predictions it checks. The verdict covers only what the
// control plane determines: whether the operation is stuck, and how many Pods remain Pending. It also
// counts as stuck if it leaves an EndpointSlice without a ready endpoint.
import type { Deployment, EndpointSlice, Pod } from '../../../cluster/api/objects.ts'
import type { Step } from './workflow.ts'
import type { WorkflowClient } from './workflow-client.ts'

const NEW_IMAGE = 'registry.k8s.io/pause:3.9'

export const formatVerdict = (isStuck: boolean, pending: number): string =>
  `rehearsal: ${isStuck ? 'stuck' : 'not stuck'}, ${pending} Pending`

const isRolledOut = ({ spec, status }: Deployment): boolean =>
  [status.replicas, status.updatedReplicas, status.availableReplicas].every(
    (count) => count === spec.replicas,
  )

/**
 * Yields whenever the cluster needs to settle, and returns the verdict once the Pods and their phases stop
 * changing. Responses are not recorded, because the number of rejected evictions depends on timing.
 */
export async function* rehearse(
  { drain, rollOut }: Step,
  client: WorkflowClient,
): AsyncGenerator<void, string> {
  const isOnDrainedNode = ({ spec }: Pod): boolean => drain !== undefined && spec.nodeName === drain
  const cordon = { patch: `nodes/${drain}`, spec: { unschedulable: true } }
  await client.send(rollOut === undefined ? cordon : { patch: rollOut, container: { image: NEW_IMAGE } })
  let pods: readonly Pod[] = []
  let previousState: string
  let currentState = ''
  do {
    yield
    pods = await client.list<Pod>('pods')
    previousState = currentState
    currentState = pods.map(({ metadata, status }) => `${metadata.uid} ${status.phase}`).join()
    for (const { metadata } of pods.filter(isOnDrainedNode))
      await client.send({ evict: `pods/${metadata.name}` })
  } while (currentState !== previousState)
  const slices = await client.list<EndpointSlice>('endpointslices')
  const hasUnavailableSlice = slices.some(
    ({ endpoints }) => !endpoints?.some(({ conditions }) => conditions?.ready === true),
  )
  const isStuck =
    pods.some(isOnDrainedNode) ||
    (rollOut !== undefined && !(await client.list<Deployment>('deployments')).every(isRolledOut)) ||
    hasUnavailableSlice
  return formatVerdict(isStuck, pods.filter(({ status }) => status.phase === 'Pending').length)
}
