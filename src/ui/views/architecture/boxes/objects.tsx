// Draws the API state: each node's Node, Pods and endpoints in its column, and the objects without a node.

import { useShallow } from 'zustand/react/shallow'
import type { PodView, WorkloadView } from '../../../../session/protocol/views.ts'
import { isSystem, isUserWorkload } from '../../../drawing/cluster-state/system-pods.ts'
import { findPrimaryService } from '../../../drawing/service-requests/request-targets.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import type { View } from '../../../store/view.ts'
import { useView } from '../../../store/view.ts'
import { listNameVariants, listPodNames, pickFittingText } from '../fit-text.ts'
import { selectWalkthrough } from '../followed-pod.ts'
import { OVERFLOW_WIDTH } from '../layout/workers.ts'
import { objectTarget } from '../trail/trail.ts'
import { useTrail } from '../trail/use-trail.ts'
import { listUnscheduledPods, useFigure } from '../use-figure.ts'
import { useSelected } from '../use-selected.ts'
import type { BoxProps } from './machines.tsx'
import type { ObjectStatus } from './object-row.tsx'
import { ObjectRow } from './object-row.tsx'

const GAP = 4
const MIN_POD_WIDTH = 62
/** The width that a walkthrough's Pod needs beyond that of the others, for its badges and status. */
const FOLLOWED_EXTRA_WIDTH = { badges: 44, status: 78 }
const WORKLOAD_WIDTH = { min: 140, max: 236 }
/** The largest fraction of the workloads' row that an unscheduled Pod takes. */
const UNSCHEDULED_POD_SHARE = 0.56
/** Estimates of the sizes that the `.figure-endpoints` styles produce. `dotPitch` is a dot plus its gap. */
const ENDPOINT_COLUMN = { padding: 14, dotPitch: 12 }
/** Limits the number of dots. It exceeds `dotPitch`, which leaves space for the padding. */
const MIN_WIDTH_PER_DOT = 14
const MIN_READY_LABEL_WIDTH = 200

export function NodeObject({ box: { host = '', rect } }: BoxProps) {
  const { architecture: texts, diagram: diagramTexts } = useTexts()
  const subjectClass = useSubjectClass()
  const status = useSelected(({ diagram }): ObjectStatus | null => {
    const node = diagram.nodes[host]
    if (node === undefined) return null
    const cordonDetail = node.unschedulable ? diagramTexts.cordoned : undefined
    const detail = node.hasNoExecuteTaint ? texts.tainted : cordonDetail
    const readyTone = detail === undefined ? 'healthy' : 'neutral'
    return {
      value: diagramTexts.ready[node.ready],
      detail,
      tone: node.ready === 'True' ? readyTone : 'bad',
      isStale: node.isStale,
    }
  })
  return (
    <div className="figure-objects">
      {status === null ? null : (
        <ObjectRow
          kind="Node"
          objectKey={`nodes/${host}`}
          label={texts.objectLabel('Node', host)}
          names={[host]}
          target={objectTarget('Node', host)}
          status={status}
          width={rect.width}
          height={rect.height}
          className={subjectClass('object', 'Node', host)}
        />
      )}
    </div>
  )
}

const listStoredPods = ({ diagram }: View, host: string): readonly PodView[] =>
  (diagram.podSlots[host] ?? [])
    .flatMap((uid) => diagram.pods[uid] ?? [])
    .filter((pod) => pod.existsInApi && !isSystem(pod))

export function isFollowedPod(view: View, { uid }: PodView): boolean {
  const walkthrough = selectWalkthrough(view)
  return uid === walkthrough?.createdPod?.uid || uid === walkthrough?.affectedPod
}

/** If not all Pods fit, the walkthrough's Pod has priority, followed by those that aren't ready. */
export function PodObjects({ box: { host = '', rect } }: BoxProps) {
  const pods = useView(useShallow((view) => listStoredPods(view, host)))
  const followedPod = useView((view) => pods.findLast((pod) => isFollowedPod(view, pod)))
  const statusWidth = followedPod?.ready && !followedPod.state.isStale ? 0 : FOLLOWED_EXTRA_WIDTH.status
  const extraWidth = followedPod === undefined ? 0 : FOLLOWED_EXTRA_WIDTH.badges + statusWidth
  const countFitting = (width: number): number =>
    Math.max(1, Math.floor((width - extraWidth + GAP) / (MIN_POD_WIDTH + GAP)))
  // The "+N" label takes space from the row, so the Pods that fit are counted again below.
  const hasOverflow = pods.length > countFitting(rect.width)
  const overflowLabelWidth = hasOverflow ? OVERFLOW_WIDTH - GAP : 0
  const rowWidth = rect.width - overflowLabelWidth
  const rank = (pod: PodView): number => {
    if (pod === followedPod) return 0
    return pod.ready ? 2 : 1
  }
  const visiblePods = pods.toSorted((a, b) => rank(a) - rank(b)).slice(0, countFitting(rowWidth))
  const width = (rowWidth - extraWidth + GAP) / visiblePods.length - GAP
  return (
    <div className="figure-objects">
      {pods
        .filter((pod) => visiblePods.includes(pod))
        .map((pod) => (
          <PodObject
            key={pod.uid}
            pod={pod}
            width={width + (pod === followedPod ? extraWidth : 0)}
            height={rect.height}
          />
        ))}
      {visiblePods.length < pods.length ? <span>+{pods.length - visiblePods.length}</span> : null}
    </div>
  )
}

interface RowSize {
  readonly width: number
  readonly height: number
}

function PodObject({ pod, ...size }: RowSize & { readonly pod: PodView }) {
  const texts = useTexts().architecture
  const subjectClass = useSubjectClass()
  const isFollowed = useView((view) => isFollowedPod(view, pod))
  const { name, status, ready, deleting, state } = pod
  const isFailing = deleting || (state.summary === 'failed' && !ready)
  const readinessTone = ready ? 'healthy' : 'neutral'
  return (
    <ObjectRow
      {...size}
      kind="Pod"
      objectKey={`pods/${pod.namespace}/${name}`}
      label={texts.objectLabel('Pod', name)}
      names={listPodNames(pod)}
      target={objectTarget('Pod', name)}
      status={{
        value: status,
        detail: status === 'Running' && !ready ? texts.notReady : undefined,
        tone: isFailing ? 'bad' : readinessTone,
        isStale: state.isStale && !deleting,
      }}
      className={
        (isFollowed ? subjectClass('object', 'Pod') : undefined) ??
        (pod.node === null ? subjectClass('pod', 'pending') : undefined)
      }
    />
  )
}

/** Lists the workloads of the walkthrough's Pod, or else the user's newest ones, most important first. */
function listWorkloads(view: View): readonly WorkloadView[] {
  // A custom resource and its workloads have a separate row.
  if (view.views.customResources?.kinds[0] !== undefined && selectWalkthrough(view) === null) return []
  const { workloads, pods } = view.diagram
  const walkthrough = selectWalkthrough(view)
  const { owner, workload } = walkthrough?.createdPod ?? {}
  const affectedPod = pods[walkthrough?.affectedPod ?? '']
  const all = Object.values(workloads)
  const followed =
    workloads[workload?.key ?? ''] ??
    workloads[owner?.key ?? ''] ??
    all.find(
      ({ kind, name, namespace }) =>
        namespace === affectedPod?.namespace && `${kind}/${name}` === affectedPod.owner,
    )
  if (followed !== undefined) return [followed]
  return all
    .filter(
      (candidate) => isUserWorkload(candidate) && candidate.owner === null && candidate.kind !== 'Service',
    )
    .sort((a, b) => b.createdSeq - a.createdSeq)
}

export function Workloads({ box: { rect } }: BoxProps) {
  const texts = useTexts().architecture
  const subjectClass = useSubjectClass()
  const workloads = useView(useShallow(listWorkloads))
  const pods = useView(({ diagram }) => listUnscheduledPods(diagram.pods))
  const pod = useView((view) => pods.find((candidate) => isFollowedPod(view, candidate)) ?? pods.at(-1))
  const rowWidth = rect.width - (pods.length > 1 ? OVERFLOW_WIDTH : 0)
  const podWidth = pod === undefined ? 0 : Math.min(WORKLOAD_WIDTH.max, rowWidth * UNSCHEDULED_POD_SHARE)
  const visibleWorkloads = workloads.slice(
    0,
    Math.max(1, Math.floor((rowWidth - podWidth) / WORKLOAD_WIDTH.min)),
  )
  const width = Math.min(WORKLOAD_WIDTH.max, (rowWidth - podWidth) / visibleWorkloads.length - GAP)
  return (
    <div className="figure-objects is-right-aligned">
      {visibleWorkloads.map(({ key, kind, name, owner, progress }) => {
        // A Deployment's ReplicaSet is shown without its hash.
        const shortName = owner?.split('/')[1] ?? name
        const count = progress === null ? '' : `${progress.ready}/${progress.desired}`
        const showsCountOnly = count === '' || width < MIN_READY_LABEL_WIDTH || progress?.runsToCompletion
        // If kind and name don't both fit, an owned workload or one beside a Pod shows only its kind.
        const fallbackNames = owner === null && pod === undefined ? listNameVariants(name) : [kind]
        return (
          <ObjectRow
            key={key}
            kind={kind}
            objectKey={key}
            label={texts.objectLabel(kind, name)}
            names={[`${kind} ${name}`, `${kind} ${shortName}`, ...fallbackNames]}
            target={objectTarget(kind, name)}
            status={{
              value: showsCountOnly ? count : `${count} ${texts.ready}`,
              tone: progress?.ready === progress?.desired ? 'ok' : 'neutral',
            }}
            width={width}
            height={rect.height}
            className={subjectClass('object', kind, name)}
          />
        )
      })}
      {pod === undefined ? null : <PodObject pod={pod} width={podWidth} height={rect.height} />}
      {pods.length > 1 ? <span>+{pods.length - 1}</span> : null}
    </div>
  )
}

function describeEndpoints(view: View, service: string, host: string) {
  const readyKeys = view.views.services?.[service]?.endpointPods ?? []
  const pods = listStoredPods(view, host)
  const readyPods = pods.filter(({ namespace, name }) => readyKeys.includes(`${namespace}/${name}`))
  return {
    readyUids: readyPods.map(({ uid }) => uid),
    isStale: readyPods.some(({ state }) => state.isStale),
    hasAffectedPod: pods.some(({ uid }) => uid === selectWalkthrough(view)?.affectedPod),
  }
}

/** The EndpointSlice spans all columns. It shows a dot for each ready endpoint, and details for those in focus. */
export function Endpoints({ box: { rect } }: BoxProps) {
  const texts = useTexts().architecture
  const { boxes, scale } = useFigure()
  const { marks, focus } = useTrail()
  const service = useView(findPrimaryService) ?? ''
  const sliceMark = marks.find(({ step }) => step.object?.kind === 'EndpointSlice' && step.object.name !== '')
  const sliceKey = sliceMark?.step.object?.key
  const nodeColumns = useSelected((view) =>
    boxes.flatMap(({ type, host = '', rect: { x, width } }) =>
      type === 'node-object' ? [{ host, x, width, ...describeEndpoints(view, service, host) }] : [],
    ),
  )
  const columns = nodeColumns.map((column) => {
    const target = objectTarget('EndpointSlice', column.host)
    const hasEndpoint = column.readyUids.length > 0 || column.hasAffectedPod
    const isMarked =
      focus?.has(target) === true || marks.some((mark) => mark.target === target && mark.text !== '')
    return { ...column, target, hasDetails: column.isStale || (hasEndpoint && isMarked) }
  })
  const titleHost = columns.find(({ hasDetails }) => !hasDetails)?.host
  return (
    <div className="figure-endpoints">
      {columns.map(({ host, x, width, readyUids, isStale, target, hasDetails }) => (
        <div
          key={host}
          data-details={hasDetails}
          style={{ left: (x - rect.x) * scale, width: width * scale }}
        >
          {hasDetails ? (
            <ObjectRow
              kind="Service"
              objectKey={sliceKey ?? `services/${service}`}
              label={texts.endpointOn(host)}
              names={[texts.endpoint]}
              target={target}
              status={
                readyUids.length > 0
                  ? { value: texts.ready, tone: 'healthy', isStale }
                  : { value: texts.notReady, tone: 'bad' }
              }
              width={width}
              height={rect.height}
            />
          ) : (
            <>
              <span>
                {host === titleHost
                  ? pickFittingText(
                      width - ENDPOINT_COLUMN.padding - ENDPOINT_COLUMN.dotPitch * readyUids.length,
                      `EndpointSlice ${service.split('/')[1]}`,
                      'EndpointSlice',
                    )
                  : null}
              </span>
              {readyUids.slice(0, Math.floor(width / MIN_WIDTH_PER_DOT)).map((uid) => (
                <i key={uid} className="figure-dot" />
              ))}
            </>
          )}
        </div>
      ))}
    </div>
  )
}
