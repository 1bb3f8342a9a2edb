// Pods in their machines. A dashed Pod is only a record, a solid one runs, and a dotted one has no power. Requests enter through
// the port at its lower edge.

import { lazy, Suspense, useMemo } from 'react'
import type { ContainerView, PodView } from '../../../session/protocol/views.ts'
import type { PodState } from '../../cluster-state/pod-state.ts'
import { podState, shortPodName } from '../../cluster-state/pod-state.ts'
import { podWords } from '../../cluster-state/pod-words.ts'
import { isSystem } from '../../cluster-state/system-pods.ts'
import { breakable } from '../../design/breakable.tsx'
import { textWidth } from '../../design/text-width.ts'
import { WholeWords } from '../../design/whole-words.tsx'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { useIsNow } from '../active-component.ts'
import type { Layout } from '../layout/scene.ts'
import { useFocus } from '../lesson-focus.ts'
import { hasVitals, PodVitals, useShowsVitals, vitalsId } from '../vitals/lazy-vitals.ts'
import type { PodPlace } from './pod-places.ts'
import { placePods } from './pod-places.ts'

// Only a few steps show the inside of a Pod.
const OpenPodFace = lazy(() => import('./open-pod.tsx').then((module) => ({ default: module.OpenPodFace })))

export function PodLayer({ layout }: { readonly layout: Layout }) {
  const texts = useTexts().stage
  const pods = useView(({ stage }) => stage.pods)
  const nodes = useView(({ stage }) => stage.nodes)
  const { places, more } = placePods(layout, pods, nodes)
  const open = useOpenWorkloads(layout)
  const alike = useAlike()
  const services = useView(({ views }) => views.services)
  const serving = useMemo(() => new Set(Object.values(services ?? {}).flatMap(({ led }) => led)), [services])
  // Ports matter as soon as somebody may come.
  const hasPorts = layout.band !== null || Object.keys(layout.trafficLanes).length > 0
  return (
    <div className="pods">
      {Object.values(pods).map((pod) => {
        const place = places.get(pod.uid)
        return place === undefined ? null : (
          <PodCard
            key={pod.uid}
            pod={pod}
            place={place}
            hasPort={hasPorts}
            isBesideOpened={layout.opened !== null}
            names={namesAmong(alike, pod)}
            isServing={serving.has(`${pod.namespace}/${pod.name}`)}
            isOther={open !== null && pod.isDocker !== true && !open.has(workloadOf(pod))}
          />
        )
      })}
      {layout.isToScale && !hasPorts ? <ScaleNote layout={layout} /> : null}
      {Object.entries(more).map(([host, count]) => {
        const card = layout.nodes[host]
        return card === undefined ? null : (
          <small
            key={host}
            className="pods-more"
            style={{ left: card.x + card.width - 14, top: card.y + card.height - 20 }}
          >
            {texts.morePods(count)}
          </small>
        )
      })}
    </div>
  )
}

const NOTE_HEIGHT = 26

/** Below the machines, if there is room. */
function ScaleNote({ layout }: { readonly layout: Layout }) {
  const texts = useTexts().stage
  const [first, ...others] = Object.values(layout.nodes)
  const isEven = others.every(({ width }) => Math.abs(width - (first?.width ?? 0)) < 1)
  return first === undefined || first.y + first.height + NOTE_HEIGHT > layout.height ? null : (
    <small className="pods-scale" style={{ left: first.x, top: first.y + first.height + 7 }}>
      {isEven ? texts.toScale : texts.enlarged}
    </small>
  )
}

/** In a narrower row, only the workload's name can be read. */
const MIN_FOR_OWN = 150
/** In a narrower row, a state fits only beside the workload's name. */
const MIN_FOR_ALL = 240

/** The size of a row's letters, and the room around its words. */
const ROW_LETTER = 14
const ROW_FRAME = 32

/** A row without room for both shows its name. Its look tells the state, too. */
const fitsBeside = (name: string, says: string, width: number): boolean =>
  textWidth(name + says, ROW_LETTER) + ROW_FRAME <= width

interface PodProps {
  readonly pod: PodView
  readonly place: PodPlace
  readonly hasPort: boolean
  readonly names: readonly [name: string, own: string]
  /** Its workload isn't on the Service's list. */
  readonly isOther: boolean
  /** It gets requests. Without its colours it would look switched off. */
  readonly isServing: boolean
  /** Some Pod is shown from inside. */
  readonly isBesideOpened: boolean
  /** True for an opened Pod whose inside another layer draws. */
  readonly isFrame?: boolean
}

const workloadOf = (pod: Pick<PodView, 'namespace' | 'name' | 'owner'>): string =>
  `${pod.namespace}/${namesOf(pod)[0]}`

/** Names of workloads that are in several namespaces, one a line. Their Pods also need the name of their namespace. */
const useAlike = (): string =>
  useView(({ stage }) => {
    const known = new Map<string, string>()
    const alike = new Set<string>()
    for (const pod of Object.values(stage.pods)) {
      if (isSystem(pod) || pod.isDocker === true) continue
      const [name] = namesOf(pod)
      if ((known.get(name) ?? pod.namespace) !== pod.namespace) alike.add(name)
      known.set(name, pod.namespace)
    }
    return [...alike].join('\n')
  })

/** The namespace in a name that `namesAmong` gave, with its slash. */
const placeIn = (name: string): string => name.slice(0, name.indexOf('/') + 1)

function namesAmong(alike: string, pod: PodView): ReturnType<typeof namesOf> {
  const [name, own] = namesOf(pod)
  return alike.split('\n').includes(name) ? [`${pod.namespace}/${name}`, own] : [name, own]
}

/** The workloads on the Service's list. They are drawn in full, and others in outline. Null: all are drawn in full. */
function useOpenWorkloads({ service: name, band }: Layout): ReadonlySet<string> | null {
  const service = useView(({ views }) => views.services?.[name ?? ''])
  const pods = useView(({ stage }) => stage.pods)
  const all = Object.values(pods).filter((pod) => !isSystem(pod) && pod.isDocker !== true)
  const listed = new Set([...(service?.listed ?? []), ...(service?.led ?? [])])
  const own = all.filter((pod) => listed.has(`${pod.namespace}/${pod.name}`))
  return own.length > 0 && band !== null ? new Set(own.map(workloadOf)) : null
}

export function PodCard({
  pod,
  place: { rect, shape, port },
  names,
  hasPort,
  isOther,
  isServing,
  isBesideOpened,
  isFrame = false,
}: PodProps) {
  const texts = useTexts().stage
  const hostUp = useView(({ stage }) => pod.node === null || (stage.hosts[pod.node]?.up ?? true))
  const isCaredFor = useView(({ stage }) => hostUp && stage.processes[`${pod.node}/kubelet`]?.up !== false)
  const state = podState(pod, hostUp, isCaredFor)
  const says = podWords(state, texts)
  const focus = useFocus()
  const key = `pods/${pod.namespace}/${pod.name}`
  const isNow = useIsNow(key)
  const isMeant = focus === null || focus.has(pod.node ?? 'etcd') || focus.has(key) || isServing
  const showsVitals = useShowsVitals() && hostUp && shape !== 'open' && shape !== 'square' && hasVitals(pod)
  const isAside = shape !== 'open' && (!isMeant || isBesideOpened)
  return (
    <div
      className={`pod-place${isAside ? ' is-aside' : ''}`}
      style={{ transform: `translate(${rect.x}px, ${rect.y}px)`, width: rect.width, height: rect.height }}
    >
      <DiagramItem
        subject={{ kind: 'pod', uid: pod.uid }}
        object={key}
        describedBy={showsVitals ? vitalsId(pod.uid) : undefined}
        name={(state.isDocker ? texts.dockerName : texts.podName)(
          pod.name,
          says.join(', '),
          pod.node === null ? texts.withoutNode : texts.onNode(pod.node),
        )}
        className={`${classOf(state, shape)}${hostUp ? '' : ' is-dark'}${isNow ? ' is-now' : ''}${isOther ? ' is-other' : ''}`}
        title={`${pod.namespace}/${pod.name}`}
      >
        {shape === 'open' ? (
          <Suspense fallback={null}>
            <OpenPodFace
              pod={pod}
              name={names[0]}
              isFrame={isFrame}
              says={isPlain(state) || !(state.isWrong || state.terminating) ? null : (says[0] ?? null)}
            />
          </Suspense>
        ) : shape === 'card' ? (
          <PodFace pod={pod} names={names} state={state} says={says} width={rect.width} />
        ) : shape === 'row' ? (
          <>
            <strong>
              {rect.width < (isPlain(state) ? MIN_FOR_OWN : MIN_FOR_ALL)
                ? names[0]
                : `${placeIn(names[0])}${shortPodName(pod.name, rect.width - 60)}`}
            </strong>
            {isPlain(state) || !fitsBeside(names[0], says[0] ?? '', rect.width) ? null : (
              <small>{says[0]}</small>
            )}
          </>
        ) : null}
        {showsVitals ? (
          <Suspense fallback={null}>
            <PodVitals id={vitalsId(pod.uid)} pod={pod} />
          </Suspense>
        ) : null}
      </DiagramItem>
      {hasPort &&
      (shape === 'card' || shape === 'open' || (shape === 'row' && (isServing || state.isDocker))) ? (
        <i
          className={`port${pod.ready || (state.isDocker && state.reality === 'running') ? ' is-open' : ''}${hostUp ? '' : ' is-dark'}`}
          style={{ left: port.x - rect.x, top: port.y - rect.y }}
        />
      ) : null}
    </div>
  )
}

const classOf = (state: PodState, shape: PodPlace['shape']): string =>
  [
    'pod',
    `pod-${shape}`,
    `reality-${state.reality}`,
    state.gap ? 'is-gap' : '',
    state.stuck ? 'is-stuck' : '',
    state.isWrong ? 'is-wrong' : '',
    state.isUnready && !state.terminating ? 'is-unready' : '',
    state.terminating ? 'is-going' : '',
    state.remains ? 'is-remains' : '',
  ]
    .filter((name) => name !== '')
    .join(' ')

/** It runs, and there is nothing else to say. */
const isPlain = ({ reality, word, terminating, gap, isDocker, isUnready }: PodState): boolean =>
  reality === 'running' && (word === 'Running' || isDocker) && !terminating && !gap && !isUnready

/** A workload's name is what its Pods have in common; the rest tells them apart. */
export function namesOf({
  name,
  owner,
}: Pick<PodView, 'name' | 'owner'>): readonly [name: string, own: string] {
  const [kind, workload = ''] = owner?.split('/') ?? []
  if (kind === 'ReplicaSet' && name.startsWith(`${workload}-`)) {
    const end = workload.lastIndexOf('-')
    return [end > 0 ? workload.slice(0, end) : workload, name.slice(workload.length + 1)]
  }
  if ((kind === 'DaemonSet' || kind === 'Job') && name.startsWith(`${workload}-`))
    return [workload, name.slice(workload.length + 1)]
  return [name, '']
}

/** States such as `ContainerCreating` may break where a word begins. */
const BETWEEN_WORDS = /(?<=[a-z])(?=[A-Z])/

/** A state with more letters needs a second line in a small Pod. */
const LONG_STATE = 17

interface FaceProps {
  readonly pod: PodView
  readonly names: readonly [name: string, own: string]
  readonly state: PodState
  readonly says: readonly string[]
  readonly width: number
}

function PodFace({ pod, names: [name, own], state, says, width }: FaceProps) {
  const [said = ''] = says
  return (
    <>
      <strong>{shortPodName(name, width + 20)}</strong>
      <span className="pod-own">{own === '' ? null : <code>{own}</code>}</span>
      {isPlain(state) ? null : (
        <small className={`pod-says${said.length > LONG_STATE ? ' is-long' : ''}`}>
          {/^\w+$/.test(said) ? breakable(said.split(BETWEEN_WORDS)) : <WholeWords>{said}</WholeWords>}
        </small>
      )}
      <span className="pod-containers">
        {state.reality === 'nothing' && !state.gap
          ? null
          : pod.containers.map((container) => (
              <Container
                key={container.name}
                container={container}
                isReal={state.reality !== 'nothing'}
                isAlone={pod.containers.length === 1}
              />
            ))}
      </span>
    </>
  )
}

const imageName = (image: string): string => image.replace(/^.*\//, '').replace(/[:@].*$/, '')

interface ContainerProps {
  readonly container: ContainerView
  /** Its machine has power, and a sandbox for it. */
  readonly isReal: boolean
  /** With several containers their names matter, with a single one its image. */
  readonly isAlone: boolean
}

const Container = ({ container, isReal, isAlone }: ContainerProps) => (
  <i className={`container container-${isReal ? container.state : 'absent'}`}>
    <span>{(isAlone ? imageName(container.image) : '') || container.name}</span>
    {container.restarts > 0 ? <small>↻{container.restarts}</small> : null}
  </i>
)
