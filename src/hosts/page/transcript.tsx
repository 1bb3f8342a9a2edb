// Describes the current steps for screen readers. It is a polite live region, and changes at most about once a second.

import { useEffect, useState } from 'react'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { useView } from '../../ui/store/view.ts'
import { sayRow } from './row-sentence.ts'

const quietMillis = 700

export function Transcript() {
  const { app, stage } = useTexts()
  const current = useView((view) => view.current)
  const [said, setSaid] = useState('')
  const line = current
    .slice(-2)
    .map((row) => sayRow(row, stage))
    .join(' · ')
  useEffect(() => {
    const timer = setTimeout(() => setSaid(line), quietMillis)
    return () => clearTimeout(timer)
  }, [line])
  return (
    <div className="visually-hidden" role="log" aria-live="polite" aria-label={app.transcript}>
      <p>{said}</p>
    </div>
  )
}
