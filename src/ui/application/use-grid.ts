// Gathers the scene from the stores, and lays it out.

import { useDeferredValue, useMemo, useState } from 'react'
import type { ApplicationView } from '../../session/protocol/views.ts'
import type { Size } from '../design/use-size.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { useDiagnosis } from '../store/diagnosis.ts'
import { useMode } from '../store/mode.ts'
import { useSelection } from '../store/selection.ts'
import type { View } from '../store/view.ts'
import { followed, useView } from '../store/view.ts'
import type { Grid } from './layout/grid.ts'
import { layOut } from './layout/index.ts'
import type { Direction, Scene } from './layout/scene.ts'
import { useApplicationTexts } from './texts.ts'

const NOTHING: ApplicationView = { zones: {}, workloads: [], services: [], entrances: [], calls: [] }

/** What the lesson and its step name. A task after the lesson keeps that. */
const lookOf = ({ lesson }: View): readonly string[] =>
  lesson === null ? [] : [...(lesson.looks[0] ?? []), ...(lesson.looks[lesson.step - 1] ?? [])]

/** One's own lesson gives no direction: it has the picture that its author had in the lab. */
function directionIn(view: View, isLab: boolean): Direction | null {
  const lesson = followed(view)
  if (lesson === null || isLab || view.scenario?.hasSteps === true) return null
  const parts = view.scenario?.parts ?? {}
  const isDockerAlone = Object.keys(parts).length > 0 && !lesson.look.includes('nodes')
  return { hasReplicaSets: lookOf(view).includes('replicasets'), parts, isDockerAlone }
}

/** The Services whose clients are in no Pod. A Pod's requests are calls. */
function requestedIn({ views }: View): readonly string[] {
  const { services = {}, latest = [] } = views.serviceRequests ?? {}
  return Object.entries(services)
    .filter(
      ([id, { perSecond }]) =>
        perSecond > 0 && (latest.findLast(({ service }) => service === id)?.pod ?? '') === '',
    )
    .map(([id]) => id)
}

/** The selected workload or Service. Its row stays unfolded while the reader looks at what it has unfolded. */
function useOpened({ workloads, services }: ApplicationView): string | null {
  const key = useSelection(({ selected }) =>
    selected === null ? null : selected.kind === 'object' ? selected.key : '',
  )
  const [last, setLast] = useState<string | null>(null)
  const isRow = [...workloads, ...services].some((one) => one.key === key)
  const opened = isRow || key === null ? key : last
  if (opened !== last) setLast(opened)
  return opened
}

/** A value that changes only when its content does. */
function useJson<T>(select: (view: View) => T): T {
  const text = useView((view) => JSON.stringify(select(view)))
  return useMemo(() => JSON.parse(text) as T, [text])
}

export function useGrid(size: Size | null, { filter, folds }: Pick<Scene, 'filter' | 'folds'>): Grid | null {
  const texts = useApplicationTexts()
  const stageTexts = useTexts().stage
  const known = useView((view) => view.application)
  const hosts = useView(({ stage }) => stage.hosts)
  const nodes = useView(({ stage }) => stage.nodes)
  const pods = useView(({ stage }) => stage.pods)
  const processes = useView(({ stage }) => stage.processes)
  const arrivals = useDiagnosis((diagnosis) => diagnosis.arrivals)
  const isLab = useMode(({ lab }) => lab)
  const isPresent = useMode(({ present }) => present)
  const direction = useJson((view) => directionIn(view, isLab))
  const requested = useJson(requestedIn)
  const hasVitals = useView((view) => lookOf(view).some((name) => name === 'probes' || name === 'usage'))
  const isExercise = useView(({ practice }) => practice !== null)
  const opened = useOpened(known ?? NOTHING)
  const scene = useMemo((): Scene | null => {
    if (size === null || known === null) return null
    const stage = { hosts, nodes, pods, processes }
    const reader = { isPresent, opened, filter, folds, texts, stageTexts }
    return {
      application: known,
      stage,
      arrivals,
      requested,
      direction,
      hasVitals,
      isExercise,
      ...size,
      ...reader,
    }
  }, [
    size,
    known,
    hosts,
    nodes,
    pods,
    processes,
    arrivals,
    requested,
    direction,
    hasVitals,
    isExercise,
    isPresent,
    opened,
    filter,
    folds,
    texts,
    stageTexts,
  ])
  // While the clock runs, a large grid is drawn between the browser's frames. When it stands, the picture is exact at once.
  const deferred = useDeferredValue(scene)
  const isRunning = useView(({ clock, lesson }) => clock.playing && lesson?.phase !== 'moving')
  const shown = isRunning ? (deferred ?? scene) : scene
  return useMemo(() => shown && layOut(shown), [shown])
}
