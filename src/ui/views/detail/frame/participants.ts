// Selects what a detail view shows: the user's nodes and Pods, and the processes that the step lists or
// involves.

import { useShallow } from 'zustand/react/shallow'
import type { DiagramState, PodView } from '../../../../session/protocol/views.ts'
import { isSystem } from '../../../drawing/cluster-state/system-pods.ts'
import { compareNatural } from '../../../i18n/natural-order.ts'
import { memoizeLast } from '../../../store/memoize-last.ts'
import type { View } from '../../../store/view.ts'
import { getActiveLesson, useView } from '../../../store/view.ts'

const MAX_BUSY_NODES = 2
const NO_NAMES: readonly string[] = []

/**
 * Returns the names of the items that the current lesson step shows (its focus targets). A hands-on task uses
 * the targets of the step that it starts from.
 */
const selectStepFocus = ({ lesson }: View): readonly string[] =>
  lesson?.focusTargetsByStep[lesson.step - 1] ?? NO_NAMES

export const useStepFocus = (): readonly string[] => useView(selectStepFocus)

export const useHosts = (role: string): readonly string[] =>
  useView(
    useShallow(({ diagram }) =>
      Object.values(diagram.hosts)
        .flatMap((host) => (host.role === role ? host.name : []))
        .sort(compareNatural),
    ),
  )

const listUserPods = memoizeLast((pods: DiagramState['pods']): readonly PodView[] =>
  Object.values(pods)
    .filter((pod) => !isSystem(pod))
    .sort((a, b) => (a.slot ?? 0) - (b.slot ?? 0)),
)

/** Returns the non-system Pods in slot order, so that each Pod keeps its neighbors. */
export const usePods = (): readonly PodView[] => useView(({ diagram }) => listUserPods(diagram.pods))

/** Returns the worker nodes. In an exercise, it adds the control plane nodes that run the user's Pods. */
export function useNodes(): readonly string[] {
  const pods = usePods()
  const isExercise = useView(({ practice }) => practice !== null)
  const busyControlPlaneNodes = useHosts('control-plane').filter(
    (host) => isExercise && pods.some(({ node }) => node === host),
  )
  return [...useHosts('node'), ...busyControlPlaneNodes]
}

export const podIdOf = ({ namespace, name }: Pick<PodView, 'namespace' | 'name'>): string =>
  `${namespace}/${name}`

/** The time at which the Pod's sandbox was created. A Pod without one sorts last. */
export const startTimeOf = ({ sandboxIntervals }: PodView): number =>
  sandboxIntervals[0] ?? Number.MAX_SAFE_INTEGER

/**
 * Returns the IDs of the processes to draw: those that the step lists, and those that are stopped or frozen
 * on a running host. Other senders and receivers appear only during the step's animation, so that the static
 * diagram shows nothing that the lesson hasn't introduced. If the user's kubectl takes part, it stays visible
 * afterward.
 */
export const useVisibleProcesses = (): readonly string[] =>
  useView(
    useShallow((view) => {
      const { processes, hosts } = view.diagram
      const lesson = getActiveLesson(view)
      const participants = (lesson?.animation.hops ?? [])
        .filter(({ kind }) => kind !== 'traffic')
        .flatMap(({ routes }) => routes)
        // A node's process isn't shown merely for a local action.
        .filter(({ from, to, sender }) => from !== to || sender.node === undefined)
        .flatMap(({ from, to }) => [from, to])
        .filter((id) => lesson?.phase === 'moving' || id === 'kubectl')
      const visibleIds = new Set([...(lesson === null ? [] : selectStepFocus(view)), ...participants])
      return Object.values(processes)
        .filter(
          ({ id, up, frozen, host }) => visibleIds.has(id) || ((!up || frozen) && hosts[host]?.up === true),
        )
        .map(({ id }) => id)
    }),
  )

/**
 * While the learner follows a lesson, returns the nodes among the step's focus targets. Otherwise, or if
 * there are none, returns at most two nodes that are focus targets or match `isBusy`, or else the first node.
 */
export function useExpandedNodes(isBusy: (node: string) => boolean): readonly string[] {
  const nodes = useNodes()
  const focusTargets = useStepFocus()
  const focusedNodes = nodes.filter((node) => focusTargets.some((name) => name.split('/')[0] === node))
  const isInLesson = useView((view) => getActiveLesson(view) !== null)
  if (isInLesson && focusedNodes.length > 0) return focusedNodes
  const busyNodes = nodes.filter((node) => isBusy(node) || focusedNodes.includes(node))
  return busyNodes.length > 0 ? busyNodes.slice(0, MAX_BUSY_NODES) : nodes.slice(0, 1)
}
