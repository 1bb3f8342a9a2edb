// Asks the host a question about the cursor, and repeats it whenever the stage state has changed. Sends one request at a time,
// with a pause in between, so that the host has time for other work.

import { useEffect, useEffectEvent, useState } from 'react'
import { useView } from './view.ts'

interface Question<Answer> {
  /** A new function is a new question. The hook sends it at once, without a pause. */
  readonly ask: () => Promise<Answer>
  readonly pauseMillis: number
  /** True if the host has answered only a part. The next request continues its work. */
  readonly isPartial?: (answer: Answer) => boolean
}

const asking = new Set<() => Promise<unknown>>()

/** Asks all questions that the page shows once more, without waiting for their pauses. */
export const refreshAnswers = (): Promise<unknown> => Promise.all([...asking].map((ask) => ask()))

/** Null until the first answer. An answer stays until the next one arrives. */
export function useAnswer<Answer>({ ask, pauseMillis, isPartial }: Question<Answer>): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null)
  const wantsMore = useEffectEvent((latest: Answer) => isPartial?.(latest) ?? false)
  useEffect(() => {
    let isStale = true
    let isAsking = false
    let isOver = false
    let known = ''
    const askOnce = async (): Promise<void> => {
      const latest = await ask()
      if (isOver) return
      const text = JSON.stringify(latest)
      // An equal answer needs no new drawing. If the request failed, the last answer stays.
      if (latest !== null && text !== known) setAnswer(latest)
      known = text
      if (wantsMore(latest)) isStale = true
    }
    const askOn = async (): Promise<void> => {
      if (isAsking) return
      isAsking = true
      while (isStale && !isOver) {
        isStale = false
        await askOnce()
        await new Promise((resolve) => setTimeout(resolve, pauseMillis))
      }
      isAsking = false
    }
    const unsubscribe = useView.subscribe((view, before) => {
      if (view.frames === before.frames) return
      isStale = true
      void askOn()
    })
    asking.add(askOnce)
    void askOn()
    return () => {
      isOver = true
      asking.delete(askOnce)
      unsubscribe()
    }
  }, [ask, pauseMillis])
  return answer
}
