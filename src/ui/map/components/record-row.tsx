// The row of user-facing records: workloads, other objects that users wrote, and unscheduled Pods. They are drawn in etcd, or on
// kube-apiserver's line if etcd is collapsed.

import type { PodView, StageView, WorkloadView } from '../../../session/protocol/views.ts'
import { podState, shortPodName } from '../../cluster-state/pod-state.ts'
import { podWords } from '../../cluster-state/pod-words.ts'
import { isReaders, isSystem } from '../../cluster-state/system-pods.ts'
import { textWidth } from '../../design/text-width.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import type { Catalogue } from '../../i18n/catalogue.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'

/** `2 of 3 ready`, `1 of 1 done`, a CronJob's schedule; null: there is nothing to say. */
function stateOf({ progress, note }: WorkloadView, texts: Catalogue['stage']): string | null {
  if (progress === null) return note ?? null
  const { ready, wanted, ends } = progress
  return ends === true ? texts.doneOf(ready, wanted) : texts.readyOf(ready, wanted)
}

function sayWorkload(workload: WorkloadView, texts: Catalogue['stage']): string {
  const { kind, name, progress } = workload
  const isReady = progress !== null && progress.ends !== true
  const state = isReady ? texts.ready3(progress.ready, progress.wanted) : stateOf(workload, texts)
  return state === null ? `${kind} ${name}` : `${kind} ${name}, ${state}`
}

/** Running things come first, then written ones. */
function rankOf({ key, owner, progress, note }: WorkloadView): number {
  const isWritten = progress === null && note === undefined
  if (isWritten || key.startsWith('persistentvolume')) return 2
  return owner === null ? 0 : 1
}

interface RecordRowProps {
  readonly data: {
    readonly rows: number
    readonly columns: number
    readonly width: number
    /** True if etcd is collapsed. The line has room only for the objects that users asked for. */
    readonly isOnLine: boolean
    /** The Service that has a line of its own, `namespace/name`. */
    readonly service: string | null
    /** The size of letters in pixels. */
    readonly letter: number
  }
}

/** In a narrower line there is room for its own name only. */
const MIN_ON_LINE = 90

/** A Pod's record's least width with its kind and its state. */
const WITH_KIND = 190
/** The room around a record's words, and for each square. */
const PAPER_FRAME = 42
const SQUARE = 19
/** The least room around a name, its squares and their number. */
const SQUARES_FRAME = 36
/** The least width for a Pod's name and its node. */
const WITH_NODE = 150

/** From this width on, records on the line say where they come from. Readers took kube-apiserver for their home. */
const WITH_SOURCE = 400

export function RecordRow({
  data: { rows, columns: most, width: whole, isOnLine, service, letter },
}: RecordRowProps) {
  const texts = useTexts().stage
  const hasSource = isOnLine && rows === 1 && whole >= WITH_SOURCE
  const width = hasSource ? whole - textWidth(texts.fromEtcd, letter) : whole
  const workloads = useView(({ stage }) => stage.workloads)
  const pods = useView(({ stage }) => stage.pods)
  const isServed = useView(({ stage }) =>
    Object.values(stage.processes).some(({ kind, up }) => kind === 'kube-apiserver' && up),
  )
  // A line that is down says so, and nothing else.
  if (isOnLine && (!isServed || width < MIN_ON_LINE)) return null
  // A Pod's record stays in etcd when its machine has it: record and reality are two things.
  const placed = isOnLine
    ? []
    : Object.values(pods)
        .filter((pod) => pod.recorded && !isSystem(pod) && pod.node !== null)
        .sort((a, b) => b.seq - a.seq)
  const waiting = Object.values(pods).filter((pod) => pod.recorded && !isSystem(pod) && pod.node === null)
  const squares = (workload: WorkloadView) => (isOnLine ? squaresOf(workload, { pods, workloads }) : null)
  // A Service has its own line, and an autoscaler its formula.
  const written = Object.values(workloads)
    .filter(({ kind, key }) => kind !== 'HorizontalPodAutoscaler' && key !== `services/${service}`)
    .filter((one) => isReaders(one) && !(isOnLine && one.owner !== null))
    .sort((a, b) => rankOf(a) - rankOf(b) || (a.key < b.key ? -1 : 1))
    .map((one) => countingSquares(one, squares(one)))
  const count = waiting.length + written.length
  const widthWithSquares = (workload: WorkloadView): number =>
    textWidth(`${workload.name}0/0`, letter) + (squares(workload)?.length ?? 0) * SQUARE + SQUARES_FRAME
  // On the line, records are as narrow as their names and squares allow.
  const narrowest = isOnLine ? Math.floor(width / Math.max(1, ...written.map(widthWithSquares))) : 1
  const columnsFor = (papers: number): number =>
    Math.max(1, Math.min(most, Math.max(narrowest, Math.ceil(papers / rows))))
  const fits = (more: readonly PodView[], least: number): boolean => {
    const both = count + more.length
    return both <= rows * columnsFor(both) && width / columnsFor(both) >= least
  }
  // Show the records of all Pods, or those of the workloads beside them, or none. Any other part would look like a fault.
  const owners = new Set(written.map(({ namespace, kind, name }) => `${namespace}/${kind}/${name}`))
  const owned = placed.filter(({ namespace, owner }) => owners.has(`${namespace}/${owner}`))
  const records = fits(placed, WITH_KIND) ? placed : fits(owned, WITH_NODE) ? owned : []
  // If the records of the Pods don't fit, the row shows the number of Pods.
  const hasSum = placed.length > records.length && count + records.length < rows * most && count > 0
  const areOthers = owned.length === 0 || waiting.length + records.length > 0
  const columns = columnsFor(count + records.length + Number(hasSum))
  const room = rows * columns
  // The last place tells the number of the others, unless it is the only one.
  const shown = count > room ? Math.max(1, room - 1) : room
  /** A truncated name would be useless. So the long state is dropped first, and then the kind. */
  const hasRoomFor = ({ kind, name, progress }: WorkloadView, state: string): boolean => {
    const wanted = isOnLine ? Math.min(progress?.wanted ?? 0, MAX_SQUARES) : 0
    return textWidth(`${kind} ${name}${state}`, letter) + wanted * SQUARE + PAPER_FRAME <= width / columns
  }
  const shownState = (workload: WorkloadView): string => {
    const long = stateOf(workload, texts) ?? ''
    const { progress } = workload
    return progress === null || hasRoomFor(workload, long) ? long : `${progress.ready}/${progress.wanted}`
  }
  const papers = [
    ...waiting.map((pod) => <WaitingPod key={pod.uid} pod={pod} width={width / columns} letter={letter} />),
    ...written.map((workload) => (
      <DiagramItem
        key={workload.key}
        subject={{ kind: 'object', key: workload.key }}
        name={sayWorkload(workload, texts)}
        className={`paper${workload.deleting ? ' is-going' : ''}`}
        title={sayWorkload(workload, texts)}
      >
        <span>
          {hasRoomFor(workload, shownState(workload)) ? <small>{workload.kind} </small> : null}
          {workload.name}
        </span>
        <Squares pods={widthWithSquares(workload) <= width / columns ? squares(workload) : null} />
        {stateOf(workload, texts) === null ? null : <b>{shownState(workload)}</b>}
      </DiagramItem>
    )),
  ]
  return (
    <div
      className="papers"
      style={{
        gridTemplateColumns: `${hasSource ? 'auto ' : ''}repeat(${columns}, minmax(0, 1fr))`,
      }}
    >
      {hasSource && count > 0 ? <small className="more">{texts.fromEtcd}</small> : null}
      {papers.slice(0, shown)}
      {records.map((pod) => (
        <PodRecord key={pod.uid} pod={pod} width={width / columns} />
      ))}
      {hasSum ? (
        <small className="more">
          {(areOthers ? texts.otherPods : texts.podsOf)(placed.length - records.length)}
        </small>
      ) : null}
      {count > shown && room > 1 ? (
        <small className="more">{texts.moreRecords(count - shown + placed.length - records.length)}</small>
      ) : null}
    </div>
  )
}

/** The record of a Pod that has a machine: what `kubectl get pods -o wide` says of it. */
function PodRecord({ pod, width }: { readonly pod: PodView; readonly width: number }) {
  const texts = useTexts().stage
  const key = `pods/${pod.namespace}/${pod.name}`
  return (
    <DiagramItem
      subject={{ kind: 'object', key }}
      name={texts.recordOf(pod.name, `${pod.status}, ${texts.onNode(pod.node ?? '')}`)}
      className="paper"
      title={key}
    >
      <span>
        {width < WITH_KIND ? null : <small>{texts.podKind} </small>}
        {shortPodName(pod.name, width - 110)}
      </span>
      <b>{width < WITH_KIND ? pod.node : `${pod.status} · ${pod.node}`}</b>
    </DiagramItem>
  )
}

/** More replicas than this are shown only as a number. */
const MAX_SQUARES = 8

/** The Pods on record that get a square beside their workload. Null: the workload has no squares. */
function squaresOf(
  { progress, kind, name, namespace }: WorkloadView,
  { pods, workloads }: Pick<StageView, 'pods' | 'workloads'>,
): readonly PodView[] | null {
  if (progress === null || progress.ends === true || progress.wanted > MAX_SQUARES) return null
  const owners = Object.values(workloads)
    .filter((one) => one.namespace === namespace && one.owner === `${kind}/${name}`)
    .map((one) => `${one.kind}/${one.name}`)
  return Object.values(pods).filter(
    (pod) =>
      pod.recorded &&
      pod.namespace === namespace &&
      !pod.deleting &&
      [`${kind}/${name}`, ...owners].includes(pod.owner ?? ''),
  )
}

/** The number beside the squares counts them. The workload's own status follows a moment later, and would contradict them. */
function countingSquares(workload: WorkloadView, squares: readonly PodView[] | null): WorkloadView {
  const { progress } = workload
  if (progress === null || squares === null) return workload
  return { ...workload, progress: { ...progress, ready: squares.filter(({ ready }) => ready).length } }
}

/** A square is filled when its Pod is ready. */
function Squares({ pods }: { readonly pods: readonly PodView[] | null }) {
  if (pods === null) return null
  return (
    <span className="squares" aria-hidden="true">
      {pods.map(({ uid, ready }) => (
        <i key={uid} className={ready ? 'is-ready' : ''} />
      ))}
    </span>
  )
}

interface WaitingProps {
  readonly pod: PodView
  readonly width: number
  readonly letter: number
}

/** A Pod that is only a record. It is dashed, like everything that doesn't run yet. */
function WaitingPod({ pod, width, letter }: WaitingProps) {
  const texts = useTexts().stage
  const says = podWords(podState(pod, true), texts)
  return (
    <DiagramItem
      subject={{ kind: 'pod', uid: pod.uid }}
      object={`pods/${pod.namespace}/${pod.name}`}
      name={texts.podName(pod.name, says.join(', '), texts.withoutNode)}
      className="paper is-waiting"
      title={`${pod.namespace}/${pod.name}`}
    >
      <span>
        {width < WITH_KIND ? null : <small>{texts.podKind} </small>}
        {shortPodName(pod.name, width - PAPER_FRAME - textWidth(texts.pod.noNode, letter))}
      </span>
      <b>{texts.pod.noNode}</b>
    </DiagramItem>
  )
}
