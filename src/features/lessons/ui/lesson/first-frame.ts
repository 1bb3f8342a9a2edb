// The first frame of a scenario, stored by the build. The page shows it until the simulation has loaded and
// produced the same frame.

import { showFrame, useView } from '../../../../ui/store/view.ts'
import firstFrames from '../../scenarios/index.ts?first-frames'

export function showFirstFrame(scenario: string): void {
  const load = Object.hasOwn(firstFrames, scenario) ? firstFrames[scenario] : undefined
  load?.().then(
    ({ default: frame }) => {
      if (!useView.getState().opened) showFrame(frame, performance.now())
    },
    // Ignore the error. The simulation will send its own frame.
    () => {},
  )
}
