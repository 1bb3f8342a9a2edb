// Now beside an exercise or a night. While the reader still works on it, the diagnosis is a hint that a teacher gets to know of.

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
