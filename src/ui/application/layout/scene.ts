// The input of the layout: everything that decides where a mark stands, and what it says.

import type { ApplicationView, Arrival, StageView } from '../../../session/protocol/views.ts'
import type { Catalogue } from '../../i18n/catalogue.ts'
import type { ApplicationTexts } from '../texts.ts'

/** What a lesson's step asks of the picture. */
export interface Direction {
  readonly hasReplicaSets: boolean
  /** The parts of a monolith, by the name of its container. Docker's machine then stands beside the grid. */
  readonly parts: Readonly<Record<string, readonly string[]>>
  /** The cluster comes later. */
  readonly isDockerAlone: boolean
}

export interface Scene {
  readonly application: ApplicationView
  readonly stage: Pick<StageView, 'hosts' | 'nodes' | 'pods' | 'processes'>
  readonly arrivals: readonly Arrival[]
  /** The ids of the Services that get clients. */
  readonly requested: readonly string[]
  /** The space, in pixels. */
  readonly width: number
  readonly height: number
  /** For a projector: no word is smaller than 16 pixels. */
  readonly isPresent: boolean
  /** Null outside a lesson. */
  readonly direction: Direction | null
  /** Large Pods show their probes and their use. Those of a selected row do so anyway, except in an exercise. */
  readonly hasVitals: boolean
  /** In an exercise, the machines of the control plane are nodes like the others. */
  readonly isExercise: boolean
  /** The key of the workload or Service whose row is unfolded. */
  readonly opened: string | null
  readonly filter: string
  /** The namespaces that the reader has opened (true) or folded (false). */
  readonly folds: Readonly<Record<string, boolean>>
  readonly texts: ApplicationTexts
  readonly stageTexts: Catalogue['stage']
}

/** Below this width the picture has no notes, Pod names or filter. */
const PHONE_WIDTH = 560

export const isPhone = ({ width, isPresent }: Pick<Scene, 'width' | 'isPresent'>): boolean =>
  width < PHONE_WIDTH && !isPresent
