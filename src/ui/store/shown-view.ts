// Which view is shown: the one that the reader has chosen, or else the one that the lesson's step names.

import type { ViewName } from './mode.ts'
import { useMode, VIEWS } from './mode.ts'
import type { View } from './view.ts'
import { followed, useView } from './view.ts'

const PHONE_WIDTH = 760

/** A task keeps the view of the step that it starts from. Without a lesson it is the grid. */
function namedView({ scenario, lesson }: View): ViewName {
  // A phone has no room for the figure and a command's output together. A close-up needs less.
  const showsOutput = lesson?.readsOutput === true && lesson.phase !== 'end' && !lesson.away
  if (showsOutput && window.innerWidth <= PHONE_WIDTH) return 'application'
  const named = scenario?.steps[(lesson?.step ?? 0) - 1]?.view ?? 'application'
  // The Packet view has nothing to show before the first hop, and a task is about the whole cluster.
  return named === 'packet' && (lesson?.packet === null || lesson?.challenge !== null) ? 'application' : named
}

export function useShownView(): ViewName {
  const named = useView(namedView)
  return useMode(({ view }) => view) ?? named
}

/** A reader who returns to the lesson's view lets the lesson choose again. */
export const chooseView = (view: ViewName): void =>
  useMode.setState({ view: view === namedView(useView.getState()) ? null : view, etcdLog: null })

/** True if the Packet view is shown, and no lesson leads through it. It has its own column then. */
export function useBrowsesPackets(): boolean {
  const isLed = useView((view) => followed(view)?.packet != null)
  return useShownView() === 'packet' && !isLed
}

export const leavePacketView = (): void =>
  useMode.setState({ view: namedView(useView.getState()) === 'packet' ? 'application' : null })

export function nextView(): void {
  const shown = useMode.getState().view ?? namedView(useView.getState())
  chooseView(VIEWS[(VIEWS.indexOf(shown) + 1) % VIEWS.length] ?? shown)
}
