// Decides where the Map shows the use of CPU and memory, and loads their code only then.

import { lazy } from 'react'
import type { PodView } from '../../../session/protocol/views.ts'
import { followed, useView } from '../../store/view.ts'

const load = () => import('./vitals.tsx')
export const PodVitals = lazy(() => load().then((module) => ({ default: module.PodVitals })))
export const NodeMemory = lazy(() => load().then((module) => ({ default: module.NodeMemory })))

export const isAboutVitals = (look: readonly string[]): boolean => look.includes('usage')

export const useShowsVitals = (): boolean => useView((view) => isAboutVitals(followed(view)?.look ?? []))

export const hasVitals = ({ containers }: PodView): boolean =>
  containers.some(({ usage }) => usage !== undefined)

/** The id of the element that describes a Pod or a machine to screen readers. */
export const vitalsId = (owner: string): string => `vitals-${owner}`
