// The open tab of the column on a phone. The page's root has it as `data-pane` while the tabs are shown, so that the styles of
// the terminal and the tools can put them below the tabs.

import { create } from 'zustand'

export const PANES = ['now', 'log', 'terminal', 'tools'] as const
export type Pane = (typeof PANES)[number]

export const usePane = create<{ readonly pane: Pane }>(() => ({ pane: 'now' }))

export const showPane = (pane: Pane): void => usePane.setState({ pane })
