// Draws a node's Pods as capsules. The followed Pod is opened, and shows its pause container, its address and its container.

import type { PodView } from '../../../session/protocol/views.ts'
import { podState } from '../../cluster-state/pod-state.ts'
import { isSystem } from '../../cluster-state/system-pods.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { firstFitting, objectText, widthOf } from '../fit-text.ts'
import { useCreation } from '../followed-pod.ts'
import { podRows } from '../layout/workers.ts'
import { useFigure } from '../use-figure.ts'
import type { BoxProps } from './machines.tsx'
import { useHasPower } from './machines.tsx'

/** Solid where something runs, dashed where there is only a record, crimson where it is wrong. */
function lookOf(pod: PodView, hasPower: boolean): string {
  const { reality, isWrong } = podState(pod, hasPower)
  return `${reality === 'running' ? 'is-running' : 'is-recorded'}${isWrong ? ' is-wrong' : ''}${pod.deleting ? ' is-deleted' : ''}${hasPower ? '' : ' is-dark'}`
}

function usePodItem(pod: PodView, host: string) {
  const texts = useTexts().stage
  const hasPower = useHasPower(host)
  const state = hasPower ? pod.status : `${texts.pod.gap(pod.status)}, ${texts.pod.gapReal}`
  return {
    subject: { kind: 'pod', uid: pod.uid } as const,
    object: `pods/${pod.namespace}/${pod.name}`,
    name: texts.podName(pod.name, state, texts.onNode(host)),
    title: `${pod.name}: ${state}`,
    look: lookOf(pod, hasPower),
  }
}

const CAPSULE_PADDING = 20
const COUNT = 34

export function Pods({ box: { host = '', rect } }: BoxProps) {
  const { boxes } = useFigure()
  const opened = useCreation()?.uid
  const isOpened = boxes.some((box) => box.type === 'pod' && box.host === host)
  const uids = useView(({ stage }) => stage.podSlots[host])
  const all = useView(({ stage }) => stage.pods)
  const processes = useView(({ stage }) => stage.processes)
  const hasBox = (uid: string): boolean => boxes.some(({ id }) => processes[id]?.pod === uid)
  const pods = (uids ?? [])
    .flatMap((uid) => all[uid] ?? [])
    .filter((pod) => pod.accepted && !isSystem(pod) && !(isOpened && pod.uid === opened) && !hasBox(pod.uid))
  const rows = Math.max(1, Math.floor((rect.height + 4) / 26))
  const perRow = Math.max(1, Math.floor(rect.width / 62))
  const isFull = pods.length > rows * perRow
  const shown = pods.slice(0, rows * perRow)
  const room =
    (rect.width - (isFull ? COUNT : 0)) / Math.min(perRow, Math.max(1, shown.length)) - 4 - CAPSULE_PADDING
  return (
    <div className="figure-pods">
      {shown.map((pod) => (
        <Capsule key={pod.uid} pod={pod} host={host} room={room} />
      ))}
      {isFull ? <span>+{pods.length - shown.length}</span> : null}
    </div>
  )
}

function Capsule({
  pod,
  host,
  room,
}: {
  readonly pod: PodView
  readonly host: string
  readonly room: number
}) {
  const { podKind } = useTexts().stage
  const { look, ...item } = usePodItem(pod, host)
  // Pods of one workload look alike, so the workload's name says more than the generated end.
  const forms = [pod.name, ...(pod.owner === null ? [] : [pod.name.split('-')[0] ?? ''])]
  return (
    <DiagramItem {...item} className={`figure-capsule ${look}`}>
      {firstFitting(room, ...forms.map((form) => `Pod ${form}`), ...forms) || podKind}
    </DiagramItem>
  )
}

export function OpenedPod({ box }: BoxProps) {
  const uid = useCreation()?.uid
  const pod = useView(({ stage }) => stage.pods[uid ?? ''])
  return pod === undefined ? null : <Inside pod={pod} box={box} />
}

function Inside({ pod, box: { host = '', rect } }: BoxProps & { readonly pod: PodView }) {
  const texts = useTexts().architecture
  const { scale } = useFigure()
  const { look: _look, ...item } = usePodItem(pod, host)
  const hasPower = useHasPower(host)
  const [pause, address, container] = podRows(rect).map((y) => ({ top: (y - rect.y) * scale }))
  const first = pod.containers.find(({ state }) => state !== 'absent') ?? pod.containers[0]
  const room = rect.width - 22
  const more = pod.containers.length > 1 ? ` +${pod.containers.length - 1}` : ''
  const name = firstFitting(room, `${first?.name}${more}`, texts.container)
  const look = pod.sandbox === 'absent' ? 'is-recorded' : 'is-running'
  return (
    <DiagramItem {...item} className={`figure-pod ${look}${hasPower ? '' : ' is-dark'}`}>
      <b>{objectText(rect.width - 10, 'Pod', pod.name)}</b>
      {pod.sandbox === 'absent' ? null : (
        <span className="figure-container" style={pause} data-state="running">
          {texts.pause}
        </span>
      )}
      {pod.sandboxIp === null ? null : (
        <span className="figure-address" style={address} data-tight={widthOf(pod.sandboxIp) > room}>
          {pod.sandboxIp}
        </span>
      )}
      {first === undefined || first.state === 'absent' ? null : (
        <span className="figure-container" style={container} data-state={first.state}>
          {first.state === 'pulling' ? texts.pulling : name}
        </span>
      )}
    </DiagramItem>
  )
}
