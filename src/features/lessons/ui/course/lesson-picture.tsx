// A lesson's picture in the list of lessons: the one of its static page. It is fetched when it comes into sight, because
// `loading="lazy"` would fetch most of them with the first screen. The service worker stores none, so offline the frame stays empty.

import { useEffect, useRef, useState } from 'react'
import { useLanguage } from '../../../../ui/i18n/use-texts.ts'

export function LessonPicture({ lesson }: { readonly lesson: string }) {
  const address = `./course/${useLanguage()}/pictures/${lesson}.jpg`
  const frame = useRef<HTMLSpanElement>(null)
  const [wanted, setWanted] = useState<string | null>(null)
  const [loaded, setLoaded] = useState<string | null>(null)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (navigator.onLine && entries.some(({ isIntersecting }) => isIntersecting)) setWanted(address)
    })
    if (frame.current !== null) observer.observe(frame.current)
    return () => observer.disconnect()
  }, [address])
  return (
    <span ref={frame} className="lesson-list-picture">
      {wanted === null ? null : (
        <img
          src={wanted}
          alt=""
          decoding="async"
          data-loaded={loaded === wanted}
          onLoad={() => setLoaded(wanted)}
        />
      )}
    </span>
  )
}
