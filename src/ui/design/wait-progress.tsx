// A progress bar for a wait of unknown length. It appears after a second, so that short waits don't flicker.

import './wait-progress.css'
import { useEffect, useState } from 'react'

const DELAY_MILLIS = 1_000

export function WaitProgress({ label }: { readonly label: string }) {
  const [isVisible, setIsVisible] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setIsVisible(true), DELAY_MILLIS)
    return () => clearTimeout(timer)
  }, [])
  return isVisible ? <progress className="wait-progress" aria-label={label} /> : null
}
