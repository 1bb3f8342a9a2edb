// The page's copy of the host's data. Frames change tables entry by entry, so a component that reads one entry is only drawn
// again when that entry changes.

import { create } from 'zustand'
import type {
  ChecksView,
  ClockView,
  FailureView,
  Flight,
  Frame,
  RecordingView,
  StagePatch,
  StoryView,
  TablePatch,
  TimelineView,
} from '../../session/protocol/frame.ts'
import type { ScenarioView } from '../../session/protocol/scenario.ts'
import type {
  ApplicationView,
  ArchitectureView,
  FleetPatch,
  LessonView,
  PracticeView,
  Row,
  StageView,
  ViewStates,
} from '../../session/protocol/views.ts'

/** The nodes of a large cluster as small dots, sorted by their places. */
export interface FleetView {
  readonly names: readonly string[]
  /** See `FleetPatch`. */
  readonly states: Uint8Array
  /** The looks of the Pods, keyed by node. */
  readonly looks: readonly Uint8Array[]
  readonly pods: number
  readonly ready: number
  readonly watches: number
}

export interface View {
  /** True after the first frame. */
  readonly opened: boolean
  /** The number of frames so far. */
  readonly frames: number
  readonly clock: ClockView
  /** The value of `performance.now()` when the clock arrived. */
  readonly receivedAt: number
  readonly flights: readonly Flight[]
  readonly stage: StageView
  /** Null if the cluster is small enough for cards. */
  readonly fleet: FleetView | null
  readonly scenario: ScenarioView | null
  readonly recording: RecordingView | null
  readonly timeline: TimelineView
  readonly story: StoryView
  /** Null if the scenario has no lesson. */
  readonly lesson: LessonView | null
  /** Null while no view follows a Pod. */
  readonly architecture: ArchitectureView | null
  /** Null until the Application view has asked for it, and in a fleet. */
  readonly application: ApplicationView | null
  /** Null if the page was opened without an exercise. */
  readonly practice: PracticeView | null
  readonly recent: readonly Row[]
  readonly current: readonly Row[]
  readonly failure: FailureView | null
  /** Null until the checks are loaded. */
  readonly checks: ChecksView | null
  /** The states of the registered views, for panels. */
  readonly views: Partial<ViewStates>
  /** Progress towards the first frame, from 0 to 1. */
  readonly opening: number
  /** The reason why the host has ended. Null while it works. */
  readonly lost: string | null
}

export const emptyStage: StageView = {
  hosts: {},
  processes: {},
  members: {},
  nodes: {},
  pods: {},
  podSlots: {},
  workloads: {},
  watches: {},
  requests: {},
  proposals: {},
  faults: {},
  terminal: {},
  counters: {},
}

const emptyView: View = {
  opened: false,
  frames: 0,
  clock: {
    now: 0,
    rate: 0,
    until: 0,
    playing: false,
    held: false,
    mode: 'teaching',
    speed: 1,
    skipping: null,
    stopped: null,
    isReplay: false,
    stepMillis: 0,
  },
  receivedAt: 0,
  flights: [],
  stage: emptyStage,
  fleet: null,
  scenario: null,
  recording: null,
  timeline: { start: 0, head: 0, marks: [], branches: [], axis: [] },
  story: { chapter: null, milestone: null, reached: [], commandReady: false },
  lesson: null,
  architecture: null,
  application: null,
  practice: null,
  recent: [],
  current: [],
  failure: null,
  checks: null,
  views: {},
  opening: 0,
  lost: null,
}

export const useView = create<View>(() => emptyView)

/** True if there is a lesson, or if the scenario is still opening and may have one. */
export const teaches = ({ opened, lesson }: View): boolean => !opened || lesson !== null

/** The lesson as long as the reader follows it. Null in the lab, and during the reader's own detour. */
export const followed = ({ lesson }: Pick<View, 'lesson'>): LessonView | null =>
  lesson === null || lesson.away ? null : lesson

/**
 * True if the user looks at an earlier moment than the newest one seen so far. Always false in a lesson, which has its own way
 * back.
 */
export const isInPast = (view: View): boolean =>
  followed(view) === null && (view.clock.now < view.timeline.head || view.clock.isReplay)

export function showFrame(frame: Frame, receivedAt: number): void {
  useView.setState((view) => applyFrame(view, frame, receivedAt))
}

export function applyFrame(view: View, frame: Frame, receivedAt: number): View {
  const before = frame.reset ? emptyView : view
  return {
    opened: true,
    frames: view.frames + 1,
    clock: frame.clock,
    receivedAt,
    flights: frame.flights,
    stage: patchStage(before.stage, frame.stage),
    fleet: patchFleet(before.fleet, frame.fleet),
    scenario: frame.scenario ?? before.scenario,
    recording: frame.recording ?? before.recording,
    timeline: frame.timeline ?? before.timeline,
    story: frame.story ?? before.story,
    lesson: frame.lesson === undefined ? before.lesson : frame.lesson,
    architecture: frame.architecture === undefined ? before.architecture : frame.architecture,
    // The stored first frame has it before the host was asked for it.
    application: frame.application === undefined ? view.application : frame.application,
    practice: frame.practice === undefined ? before.practice : frame.practice,
    recent: frame.recent ?? before.recent,
    current: frame.current ?? before.current,
    failure: frame.failure === undefined ? before.failure : frame.failure,
    checks: frame.checks === undefined ? before.checks : frame.checks,
    views: frame.views === undefined ? before.views : { ...before.views, ...frame.views },
    opening: view.opening,
    lost: view.lost,
  }
}

/** Returns the same stage if nothing changed, and the same object for every unchanged table. */
export function patchStage(stage: StageView, patch: StagePatch): StageView {
  if (Object.keys(patch).length === 0) return stage
  return {
    hosts: patchTable(stage.hosts, patch.hosts),
    processes: patchTable(stage.processes, patch.processes),
    members: patchTable(stage.members, patch.members),
    nodes: patchTable(stage.nodes, patch.nodes),
    pods: patchTable(stage.pods, patch.pods),
    podSlots: patchTable(stage.podSlots, patch.podSlots),
    workloads: patchTable(stage.workloads, patch.workloads),
    watches: patchTable(stage.watches, patch.watches),
    requests: patchTable(stage.requests, patch.requests),
    proposals: patchTable(stage.proposals, patch.proposals),
    faults: patchTable(stage.faults, patch.faults),
    terminal: patchTable(stage.terminal, patch.terminal),
    counters: patchTable(stage.counters, patch.counters),
  }
}

const noPods = new Uint8Array(0)

/** Returns the same fleet if nothing changed, and the same arrays for unchanged nodes. */
function patchFleet(fleet: FleetView | null, patch: FleetPatch | undefined): FleetView | null {
  if (patch === undefined) return fleet
  const names = patch.names ?? fleet?.names ?? []
  const isNew = patch.names !== undefined || fleet === null
  const states = isNew ? new Uint8Array(names.length) : fleet.states.slice()
  const looks = isNew ? names.map(() => noPods) : fleet.looks.slice()
  let from = 0
  patch.places.forEach((place, at) => {
    const count = patch.counts[at] ?? 0
    states[place] = patch.states[at] ?? 0
    looks[place] = patch.looks.slice(from, from + count)
    from += count
  })
  return { names, states, looks, pods: patch.pods, ready: patch.ready, watches: patch.watches }
}

type Table<T> = Readonly<Record<string, T>>

function patchTable<T>(table: Table<T>, patch: TablePatch<T> | undefined): Table<T> {
  if (patch === undefined) return table
  if (patch.gone.length === 0) return { ...table, ...patch.set }
  const gone = new Set(patch.gone)
  const kept = Object.entries(table).filter(([key]) => !gone.has(key))
  return { ...Object.fromEntries(kept), ...patch.set }
}

/** The virtual time at a moment of the screen's clock. */
export function virtualNow(clock: ClockView, receivedAt: number, screenNow: number): number {
  if (clock.rate === 0) return clock.now
  return Math.min(clock.until, clock.now + Math.max(0, screenNow - receivedAt) * clock.rate)
}

/** Resolves when `isSo` is true for the shown view. */
export const isShown = (isSo: (view: View) => boolean): Promise<void> =>
  new Promise((resolve) => {
    if (isSo(useView.getState())) return resolve()
    const stop = useView.subscribe((view) => {
      if (!isSo(view)) return
      stop()
      resolve()
    })
  })

/** Identifies a course of events: the scenario and the branch. */
export const scopeOf = ({ timeline, scenario }: View): string =>
  `${scenario?.name} ${scenario?.seed} ${timeline.branches.find(({ current }) => current)?.id}`
