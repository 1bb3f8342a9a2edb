// Derives the scene from the view: which components exist, what the current step needs, and how much space there is. The scene's
// identity changes only when a position changes.

import { useMemo } from 'react'
import type { LessonView, StageView } from '../../../session/protocol/views.ts'
import { isReaders } from '../../cluster-state/system-pods.ts'
import { useMode } from '../../store/mode.ts'
import { rememberLast } from '../../store/remember-last.ts'
import { useSelection } from '../../store/selection.ts'
import type { View } from '../../store/view.ts'
import { followed, useView } from '../../store/view.ts'
import { isAboutVitals } from '../vitals/lazy-vitals.ts'
import { EVERY_POD } from './geometry.ts'
import { layOut, PROGRAMS } from './layout.ts'
import type { ClientBoxes, Introduced, Layout, Scene, Topology } from './scene.ts'

/** The parts of the tables that decide places, as one text: frames change tables often, places hardly ever. */
const keyOf = rememberLast((hosts: StageView['hosts'], processes: StageView['processes']): string => {
  const hostRows = Object.values(hosts).map(({ name, role }) => `${name}\t${role}`)
  const processRows = Object.values(processes).map(({ id, kind, host }) => `${id}\t${kind}\t${host}`)
  return `${hostRows.join('\n')}\n\n${processRows.join('\n')}`
})

/** A fleet's processes have no place of their own. Only those that the reader looks at appear. */
const useTopologyKey = (): string =>
  useView(({ stage, fleet }) =>
    fleet === null ? keyOf(stage.hosts, stage.processes) : fleetKey(stage.processes),
  )

const fleetKey = rememberLast((processes: StageView['processes']): string =>
  keyOf({}, Object.fromEntries(Object.entries(processes).filter(([id]) => !id.includes('/')))),
)

/** The machines of the control plane are drawn as such, also where kubectl lists them as nodes. */
function shownOf({ hosts, processes }: Topology): Topology {
  const masters = new Set(processes.filter(({ kind }) => kind === 'kube-apiserver').map(({ host }) => host))
  return {
    hosts,
    processes: processes.filter(({ id, host }) => !(masters.has(host) && id.startsWith(`${host}/`))),
  }
}

/** Docker's machine, and you: before there is a cluster. */
function dockerIn({ hosts, processes }: Topology): Topology {
  const shown = hosts.filter(({ role }) => role === 'docker' || role === 'client')
  return { hosts: shown, processes: processes.filter(({ host }) => shown.some(({ name }) => name === host)) }
}

function parseKey(key: string): Topology {
  const [hosts = '', processes = ''] = key.split('\n\n')
  const rows = (text: string): string[][] =>
    text === '' ? [] : text.split('\n').map((row) => row.split('\t'))
  return {
    hosts: rows(hosts).map(([name = '', role = '']) => ({ name, role })),
    processes: rows(processes).map(([id = '', kind = '', host = '']) => ({ id, kind, host })),
  }
}

// ── what the current step needs ─────────────────────────────────────────────────────────────────────────────────────

type Needs = Pick<
  Scene,
  | 'clientBoxes'
  | 'introduced'
  | 'isMemory'
  | 'inLine'
  | 'closeUp'
  | 'opened'
  | 'programs'
  | 'seats'
  | 'subject'
  | 'hasLists'
  | 'hasWindows'
  | 'hasVitals'
  | 'areMachinesCollapsed'
  | 'isDockerAlone'
>

/** A fleet that no lesson directs. A strip above the Map has the control plane, so the tiles get its room. */
const FREE_PLAY: Needs = {
  clientBoxes: 'collapsed',
  introduced: 'never',
  isMemory: false,
  programs: [],
  seats: 0,
  subject: null,
  inLine: null,
  closeUp: [],
  opened: null,
  hasLists: false,
  hasWindows: false,
  areMachinesCollapsed: false,
  isDockerAlone: false,
}

const isApiClient = (id: string): boolean =>
  /^(etcd|control-plane|kube-controller-manager|kube-scheduler)/.test(id)

function introducedIn({ step, looks }: LessonView): Introduced {
  const first = looks.findIndex((look) => look.length === 0 || look.some(isApiClient))
  return first < 0 ? 'never' : first < step ? 'already' : 'later'
}

/** The participants that a step mentions, and those that send or receive a message in it. */
const partakersOf = ({ look, motion }: LessonView): readonly string[] => [
  ...look,
  ...motion.hops.flatMap(({ ways }) => ways.flatMap(({ from, to }) => [from, to])),
]

/** etcd's members are compared with each other, and not with the rest of the control plane. */
const isAboutMemory = (look: readonly string[]): boolean =>
  look.some((id) => id.startsWith('etcd')) &&
  look.every((id) => id.startsWith('etcd') || id === 'kubectl' || id === 'nodes')

const needsOf = rememberLast((lesson: LessonView, key: string): Needs => {
  const { hosts, processes } = parseKey(key)
  const hasMasters = processes.filter(({ kind }) => kind === 'kube-apiserver').length > 1
  const roleOf = (name: string): string | undefined => hosts.find((host) => host.name === name)?.role
  const all = partakersOf(lesson)
  const isAnywhere = (id: string): boolean =>
    id === 'nodes' ||
    id === 'clients' ||
    id.startsWith('pods/') ||
    ['node', 'docker'].includes(roleOf(id.split('/')[0] ?? '') ?? '')
  const isAboutAll = lesson.look.length === 0
  const clientBoxes: ClientBoxes =
    isAboutAll || hasMasters || all.some(isApiClient)
      ? 'open'
      : all.includes('kubectl')
        ? 'tabs'
        : 'collapsed'
  const isMemory = isAboutMemory(lesson.look)
  const hasLists = lesson.look.includes('rules')
  const hasContents = lesson.look.includes('contents')
  const hasWindows = lesson.proof.kind === 'conversations' && !hasMasters
  const named = new Set(lesson.look.map((id) => id.split('/')[0] ?? '').filter((id) => roleOf(id) === 'node'))
  const [subject = null] = lesson.look.includes('nodes') || named.size > 1 ? [] : named
  // Machines that only report to etcd have nothing to show.
  const hasMachines = all.some(isAnywhere) && !(isMemory && lesson.seats === 0)
  const isDockerAlone =
    lesson.look.some((id) => roleOf(id) === 'docker') &&
    !all.some((id) => id === 'nodes' || isApiClient(id) || roleOf(id.split('/')[0] ?? '') === 'node')
  // A program is shown if the step names it, or if it sends or receives a message.
  const messages = lesson.motion.hops
    .filter(({ kind }) => kind === 'message' || kind === 'probe')
    .flatMap(({ ways }) => ways.filter(({ from, to }) => from !== to))
  const kinds = new Set(
    [...lesson.look, ...messages.flatMap(({ from, to }) => [from, to])]
      .filter((id) => id.includes('/') && !id.startsWith('pods/'))
      .map((id) => id.split('/')[1] ?? ''),
  )
  return {
    // Lists and windows need the room.
    clientBoxes:
      isDockerAlone || hasWindows || hasContents || (hasLists && clientBoxes === 'open')
        ? 'tabs'
        : clientBoxes,
    introduced: isDockerAlone ? 'never' : introducedIn(lesson),
    isMemory,
    // kube-proxy writes the lists, so it is visible.
    programs: PROGRAMS.filter((kind) => kinds.has(kind) || (hasLists && kind === 'kube-proxy')),
    seats: lesson.seats,
    subject,
    inLine: lesson.look.includes('permissions')
      ? 'admission'
      : lesson.look.includes('records')
        ? 'records'
        : hasContents
          ? 'contents'
          : null,
    closeUp:
      lesson.opened !== null
        ? [lesson.opened.node]
        : hasContents || lesson.look.includes('programs')
          ? [...named]
          : [],
    opened: lesson.opened?.pod ?? (hasContents ? EVERY_POD : null),
    hasLists,
    hasWindows,
    hasVitals: isAboutVitals(lesson.look),
    areMachinesCollapsed: !hasMachines && !isAboutAll,
    isDockerAlone,
  }
})

/** The lesson that chooses what the picture shows. One's own lesson doesn't: it has the picture that its author had in the lab. */
const directing = (view: View, isLab: boolean): LessonView | null =>
  isLab || view.scenario?.hasSteps === true ? null : followed(view)

function needsIn(view: View, isLab: boolean, key: string): Needs {
  const lesson = directing(view, isLab)
  return lesson === null ? FREE_PLAY : needsOf(lesson, key)
}

const textOf = (needs: Needs): string => JSON.stringify(needs)

// ── Services ────────────────────────────────────────────────────────────────────────────────────────────────────────

/** A Service counts as requested for this long after its last request. */
const MEMORY_SECONDS = 30

/** The Services that get requests now, or did a moment ago. Docker's ports are named after their machine. */
function requestedNow({ views, clock }: Pick<View, 'views' | 'clock'>): readonly string[] {
  const second = clock.now / 1_000_000
  return Object.entries(views.serviceRequests?.services ?? {})
    .filter(
      ([, { perSecond, seconds }]) =>
        perSecond > 0 || (seconds.at(-1)?.second ?? Number.NEGATIVE_INFINITY) > second - MEMORY_SECONDS,
    )
    .map(([name]) => name)
}

/** The Service that gets the line: the selected one, or else a requested one. The others are in the row of records. */
function serviceIn(view: View, chosen: string | null): string | null {
  const requested = requestedNow(view)
  // A deleted Service keeps its place while requests arrive. Docker's ports are not Services.
  const asked = requested.filter((name) => view.stage.hosts[name.split('/')[0] ?? '']?.role !== 'docker')
  const own = [...new Set([...Object.keys(view.views.services ?? {}), ...asked])].filter((name) =>
    isReaders({ key: `services/${name}`, namespace: name.split('/')[0] ?? '' }),
  )
  const rank = (name: string): number => (name === chosen ? 0 : requested.includes(name) ? 1 : 2)
  return own.sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))[0] ?? null
}

/** The machine through which the current requests enter. Null: there are none, or they enter everywhere. */
function entranceIn({ views }: View): string | null {
  const entrances = new Set((views.serviceRequests?.latest ?? []).map(({ entrance }) => entrance))
  const [only = null] = entrances
  return entrances.size === 1 ? only : null
}

// ── together ────────────────────────────────────────────────────────────────────────────────────────────────────────

export interface Plan {
  readonly topology: Topology
  readonly layout: Layout
}

/** The contents of Pods need the room of the Service and its clients. */
const WITHOUT_CLIENTS = { service: null, hasRequests: false, hasTrafficLane: false }

/** A phone's width, or a small window's. */
const NARROW = 620

export function usePlan(width: number, height: number): Plan {
  const key = useTopologyKey()
  const fleet = useView((view) => view.fleet?.names)
  const present = useMode((mode) => mode.present)
  const isLab = useMode((mode) => mode.lab)
  const needs = useView((view) => textOf(needsIn(view, isLab, key)))
  const chosen = useSelection(({ selected }) =>
    selected?.kind === 'object' && selected.key.startsWith('services/') ? selected.key.slice(9) : null,
  )
  const service = useView((view) => serviceIn(view, chosen))
  // In free play the time bar has the chart.
  const hasRequests = useView((view) => directing(view, isLab) !== null && requestedNow(view).length > 0)
  // A fleet's Pods have no ports between which a request could travel.
  const hasTrafficLane = useView((view) =>
    requestedNow(view).some(
      (name) => view.fleet !== null || view.views.serviceRequests?.services[name]?.machines === null,
    ),
  )
  const entrance = useView(entranceIn)
  const isToScale = useView((view) => view.scenario?.toScale === true)
  const large = present || width < NARROW
  return useMemo(() => {
    const given = JSON.parse(needs) as Needs
    const everybody = shownOf(parseKey(key))
    const topology = {
      ...(given.isDockerAlone ? dockerIn(everybody) : everybody),
      ...(fleet === undefined ? {} : { fleet }),
    }
    const scene: Scene = {
      topology,
      width,
      height,
      large,
      ...given,
      service: given.isDockerAlone ? null : service,
      hasRequests,
      hasTrafficLane,
      isToScale,
      entrance,
      ...(given.opened === EVERY_POD && WITHOUT_CLIENTS),
    }
    return { topology, layout: layOut(scene) }
  }, [key, fleet, needs, service, hasRequests, hasTrafficLane, isToScale, entrance, width, height, large])
}
