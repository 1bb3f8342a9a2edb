// Decides where the Map shows use and probes, and loads their code only then.

import { lazy } from 'react'
import type { PodView } from '../../../session/protocol/views.ts'
import { useMode } from '../../store/mode.ts'
import { followed, useView } from '../../store/view.ts'

const load = () => import('./vitals.tsx')
export const PodVitals = lazy(() => load().then((module) => ({ default: module.PodVitals })))
export const NodeMemory = lazy(() => load().then((module) => ({ default: module.NodeMemory })))

export const isAboutVitals = (look: readonly string[]): boolean =>
  look.includes('usage') || look.includes('probes')

/** The lab always shows them, and a lesson where its step asks for them. In an exercise they would give the cause away. */
export function useShowsVitals(): boolean {
  const isLab = useMode((mode) => mode.lab)
  return useView((view) => {
    const look = followed(view)?.look
    return view.practice === null && (isLab || look === undefined || isAboutVitals(look))
  })
}

export const hasVitals = ({ containers }: PodView): boolean =>
  containers.some(({ usage, probes }) => (usage ?? probes) !== undefined)

/** The id of the element that describes a Pod or a machine to screen readers. */
export const vitalsId = (owner: string): string => `vitals-${owner}`
