// The request that the Packet view follows. Other parts of the page can choose one without loading the view.

import { create } from 'zustand'
import type { RequestSummary } from '../../session/protocol/views.ts'
import { changeSettings } from './settings.ts'
import { chooseView } from './shown-view.ts'

/** `lost`: the newest lost request. Null: the view chooses. */
export const usePacketChoice = create<{ readonly choice: RequestSummary | 'lost' | null }>(() => ({
  choice: null,
}))

export function openPacketView(choice: 'lost' | null): void {
  usePacketChoice.setState({ choice })
  // An exercise may have collapsed its picture.
  changeSettings({ map: true })
  chooseView('packet')
}
