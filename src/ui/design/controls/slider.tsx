// A slider over a few named values, with a dot for each. It is the browser's own element, so keys and touch work as usual.

import './slider.css'
import { classNames } from '../class-names.ts'

interface SliderProps {
  /** The accessible name. */
  readonly label: string
  readonly values: readonly string[]
  readonly index: number
  readonly className?: string
  onChange(index: number): void
  /** Says when a pointer takes hold of the slider, and when it lets go. */
  onHold(isHeld: boolean): void
}

/** `--knob` sets its colour. */
export function Slider({ label, values, index, className, onChange, onHold }: SliderProps) {
  const hold = (): void => {
    onHold(true)
    // The pointer may let go anywhere. A finger's events end early, when the browser takes the drag over.
    const ended = new AbortController()
    const release = (): void => {
      ended.abort()
      onHold(false)
    }
    for (const type of ['mouseup', 'touchend', 'touchcancel', 'keydown'])
      window.addEventListener(type, release, { signal: ended.signal, capture: true })
  }
  return (
    <span className={classNames('slider', className)}>
      {values.map((value) => (
        <i key={value} />
      ))}
      <input
        type="range"
        min={0}
        max={values.length - 1}
        value={index}
        aria-label={label}
        aria-valuetext={values[index]}
        onChange={({ target }) => onChange(target.valueAsNumber)}
        onPointerDown={hold}
      />
    </span>
  )
}
