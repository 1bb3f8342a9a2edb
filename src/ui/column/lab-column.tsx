// The column outside a lesson: what is wrong now, what has happened, and what comes next.

import './column.css'
import { useState } from 'react'
import type { Problem } from '../../protocol/views.ts'
import { isSystem } from '../stage/pods/system-pods.ts'
import { useMode } from '../store/mode.ts'
import { useView } from '../store/view.ts'
import { LookedBackBar } from '../timeline/past-bar.tsx'
import { ComparisonBar } from './comparison.tsx'
import { useLogView, useProblems } from './host-answers.ts'
import { Log } from './log.tsx'
import { Motion } from './motion.tsx'
import { Next } from './next.tsx'
import { AskNow, Now } from './now.tsx'
import { PaneTabs } from './pane-tabs.tsx'
import { rootsOf } from './trees.ts'

/** The more Now has to say, the fewer rows the log gets. */
function logRowsFor(problems: readonly Problem[] | null, isClass: boolean): number {
  if (isClass) return 3
  const roots = rootsOf(problems ?? []).length
  return roots === 0 ? 8 : roots === 1 ? 7 : 4
}

export function LabColumn() {
  const isClass = useMode(({ present }) => present)
  // In a task the diagnosis would give the answer away, so the reader has to ask for it.
  const task = useView(({ lesson }) => (lesson?.challenge?.outcome === 'open' ? lesson.challenge.id : null))
  const [askedIn, setAskedIn] = useState<string | null>(null)
  const showsNow = task === null || askedIn === task
  const problems = useProblems(showsNow)
  const view = useLogView()
  const isEmpty = useView(
    ({ lesson, practice, stage }) =>
      lesson === null && practice === null && Object.values(stage.pods).every(isSystem),
  )
  const isUntouched = isEmpty && !view?.lines.some(({ action }) => action?.isRefused === false)
  return (
    <>
      <LookedBackBar />
      <ComparisonBar />
      <div className="lab-column">
        <PaneTabs hasTrouble={problems !== null && problems.length > 0} />
        {showsNow ? (
          <Now
            problems={problems}
            isUntouched={isUntouched}
            hide={task === null ? undefined : () => setAskedIn(null)}
          />
        ) : (
          <AskNow show={() => setAskedIn(task)} />
        )}
        {view === null ? null : (
          <Motion>
            <Log lines={view.lines} maxRows={logRowsFor(problems, isClass)} />
            <Next view={view} problems={problems} isUntouched={isUntouched} />
          </Motion>
        )}
      </div>
    </>
  )
}
