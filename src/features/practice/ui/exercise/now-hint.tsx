// The diagnosis ("Now") beside an exercise or an incident. While the task is unsolved, opening the diagnosis counts as a hint,
// which is reported to the teacher.

import { useState } from 'react'
import { useProblems } from '../../../../ui/column/host-answers.ts'
import { AskNow, Now } from '../../../../ui/column/now.tsx'
import { noteHint } from './help-opened.ts'

export function NowHint({ isOver }: { readonly isOver: boolean }) {
  const [isAsked, setAsked] = useState(false)
  const problems = useProblems(isOver || isAsked)
  const show = (): void => {
    noteHint('diagnosis')
    setAsked(true)
  }
  return (
    <div className="now-hint">
      {isOver || isAsked ? (
        <Now problems={problems} hide={isOver ? undefined : () => setAsked(false)} />
      ) : (
        <AskNow show={show} />
      )}
    </div>
  )
}
