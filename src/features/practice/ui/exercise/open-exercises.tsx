// The entry point to practice on the start page. The user chooses or drops a folder or a ZIP file, or returns to one that was
// opened before.

import './open-exercises.css'
import { useEffect, useRef, useState } from 'react'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { addressOf, placeOfOpened } from './folders/index.ts'
import type { Given } from './folders/opened.ts'
import { forgetFolder, fromDrop, fromPicker, fromZip, keepFolder, openedNames } from './folders/opened.ts'

declare module 'react' {
  interface InputHTMLAttributes<T> {
    /** Lets the reader pick a folder. Every browser has it, but React's types don't. */
    webkitdirectory?: ''
  }
}

export function OpenExercises() {
  const texts = usePracticeTexts().exercise
  const [names, setNames] = useState<readonly string[]>([])
  const [isReading, setReading] = useState(false)
  const folder = useRef<HTMLInputElement>(null)
  const zip = useRef<HTMLInputElement>(null)
  useEffect(() => {
    openedNames().then(setNames)
  }, [])
  const open = async (reads: Promise<Given | null>): Promise<void> => {
    setReading(true)
    try {
      const given = await reads
      if (
        given === null ||
        !Object.keys(given.files).some((path) => /(?:^|\/)(?:index|structure)\.json$/.test(path))
      )
        return notify(texts.noExercise)
      await keepFolder(given)
      window.location.assign(addressOf(placeOfOpened(given.name), null))
    } catch (error) {
      notify(error instanceof RangeError ? texts.tooLarge : texts.unreadable)
    } finally {
      setReading(false)
    }
  }
  const isOver = useDrop((data) => open(fromDrop(data)))
  return (
    <section className="open-exercises" aria-label={texts.exercises} data-over={isOver}>
      <p>{isReading ? texts.reading : isOver ? texts.drop : texts.openAbout}</p>
      <div>
        <Button onClick={() => folder.current?.click()}>{texts.open}</Button>
        <Button variant="quiet" onClick={() => zip.current?.click()}>
          {texts.openZip}
        </Button>
      </div>
      <input
        ref={folder}
        type="file"
        hidden
        webkitdirectory=""
        onChange={({ target: { files } }) => {
          if (files !== null && files.length > 0) void open(fromPicker(files))
        }}
      />
      <input
        ref={zip}
        type="file"
        hidden
        accept=".zip"
        onChange={({ target: { files } }) => {
          const [file] = files ?? []
          if (file !== undefined) void open(fromZip(file))
        }}
      />
      {names.length === 0 ? null : (
        <ul>
          {names.map((name) => (
            <li key={name}>
              <a href={addressOf(placeOfOpened(name), null)}>{name}</a>
              <Button
                variant="quiet"
                aria-label={texts.forget(name)}
                title={texts.forget(name)}
                onClick={() => forgetFolder(name).then(openedNames).then(setNames)}
              >
                ×
              </Button>
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}

/** Takes what is dropped anywhere on the page. Returns true while something is held over it. */
function useDrop(take: (data: DataTransfer) => void): boolean {
  const [isOver, setOver] = useState(false)
  const taker = useRef(take)
  taker.current = take
  useEffect(() => {
    const onDrag = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') !== true) return
      event.preventDefault()
      setOver(true)
    }
    const onLeave = ({ relatedTarget }: DragEvent): void => {
      if (relatedTarget === null) setOver(false)
    }
    const onDrop = (event: DragEvent): void => {
      setOver(false)
      if (event.dataTransfer === null || event.dataTransfer.files.length === 0) return
      event.preventDefault()
      taker.current(event.dataTransfer)
    }
    document.addEventListener('dragover', onDrag)
    document.addEventListener('dragleave', onLeave)
    document.addEventListener('drop', onDrop)
    return () => {
      document.removeEventListener('dragover', onDrag)
      document.removeEventListener('dragleave', onLeave)
      document.removeEventListener('drop', onDrop)
    }
  }, [])
  return isOver
}
