// Shows the diagnosis in the diagram: a root cause's number on the corner of its item, and a ring around the
// items of the hovered problem. Every item renders a `Pin`, which registers the item as visible in the
// current view.

import './pin.css'
import { useEffect, useId } from 'react'
import { create } from 'zustand'
import type { Diagnosis } from '../../../store/diagnosis.ts'
import { useDiagnosis } from '../../../store/diagnosis.ts'
import { memoizeLast } from '../../../store/memoize-last.ts'
import { useView } from '../../../store/view.ts'
import { findRenderedItem, placePins } from './pin-placement.ts'

/**
 * The IDs of the mounted `Pin`s, keyed by item name. If an item is rendered twice, only its first `Pin` is
 * shown.
 */
type MountedPins = Readonly<Record<string, readonly string[] | undefined>>

const useMountedPins = create<MountedPins>(() => ({}))

const computeMarkers = memoizeLast(({ problems, hovered }: Diagnosis, mountedPins: MountedPins) => {
  const { diagram, resourceByKind } = useView.getState()
  const items = { ...diagram, resourceByKind }
  const findItem = (subject: string) =>
    findRenderedItem(subject, items, (name) => (mountedPins[name]?.length ?? 0) > 0)
  return { pins: placePins(problems, findItem), rings: new Set(hovered?.subjects.map(findItem)) }
})

/**
 * Must be rendered directly inside the item's box.
 * @param subject the item's name, as described in `pin-placement.ts`
 */
export function Pin({ subject }: { readonly subject: string }) {
  const hasMarkers = useDiagnosis(({ problems, hovered }) => problems.length > 0 || hovered !== null)
  return hasMarkers ? <PinMarkers name={subject} /> : null
}

function PinMarkers({ name }: { readonly name: string }) {
  const id = useId()
  useEffect(() => {
    useMountedPins.setState((mountedPins) => ({ [name]: [...(mountedPins[name] ?? []), id] }))
    return () =>
      useMountedPins.setState(({ [name]: ids = [], ...others }) => {
        const remainingIds = ids.filter((otherId) => otherId !== id)
        return remainingIds.length === 0 ? others : { ...others, [name]: remainingIds }
      }, true)
  }, [name, id])
  const mountedPins = useMountedPins()
  const { pins, rings } = computeMarkers(useDiagnosis(), mountedPins)
  if (mountedPins[name]?.[0] !== id) return null
  const numbers = pins.get(name) ?? []
  // The pins are hidden from screen readers, because the side column has the same information as text.
  return (
    <>
      {rings.has(name) ? <i className="pin-ring" /> : null}
      {numbers.length === 0 ? null : (
        <i className="pins" aria-hidden="true">
          {numbers.map((number) => (
            <i key={number} className="pin">
              {number}
            </i>
          ))}
        </i>
      )}
    </>
  )
}
