// The current state of the page that isn't saved: presentation, embedding, and the open tab and dialog.

import { create } from 'zustand'
import type { ClockMode } from '../../session/protocol/frame.ts'
import { showPane } from './pane.ts'
import { showTools, useSettings } from './settings.ts'
import { teaches, useView } from './view.ts'

/** `architecture`: components and their messages. `application`: Services, nodes and Pods. `sequence`: messages over time. `packet`: one request. */
export const VIEWS = ['architecture', 'application', 'sequence', 'packet'] as const
export type ViewName = (typeof VIEWS)[number]

export interface Mode {
  readonly present: boolean
  readonly embed: boolean
  /** True if the page shows a cluster that runs elsewhere, and others use it, too. */
  readonly attached: boolean
  /** True on pages that have no cluster to act on, such as the teacher's notes. */
  readonly course: boolean
  /** True while an experiment, or a moment of one of its tries, stands in the lesson's place. */
  readonly experiment: boolean
  /** True while the report of "Will it survive?", or a moment of one of its rehearsals, stands in the cluster's place. */
  readonly report: boolean
  /** True while missed questions are asked before a lesson. The session then runs the lesson that the current question comes from. */
  readonly review: boolean
  /** The id of the lesson draft that the column edits. Null: there is none. */
  readonly draft: string | null
  /** True while the screen that takes the reader's own files stands in the cluster's place. */
  readonly dropScreen: boolean
  /** True in the lab, which shows the clock, the terminal and the button for all other tools. */
  readonly lab: boolean
  /** True if the terminal is open where it is closed at first: in a lesson, and in a presentation. */
  readonly typing: boolean
  /** Keys for the terminal that it hasn't read yet: letters, `ENTER` and `BACKSPACE`. */
  readonly typed: string
  /** A line for the terminal, such as a hint. Null: the terminal has taken it, or there is none. */
  readonly given: string | null
  /** The view that the reader or the address has chosen. Null: the lesson chooses. */
  readonly view: ViewName | null
  /** The reader's choice between etcd's log and the figure, and the step at which they made it. Null: the lesson chooses. */
  readonly etcdLog: { readonly isOpen: boolean; readonly place: string } | null
  /** True if the screen is blank, after the clicker's B. */
  readonly blank: boolean
  /** The panel id of the drawer's open tab. */
  readonly drawerTab: string | null
  /** The open dialog: a panel's id, or the name of a popup of the header. */
  readonly dialog: string | null
  /** The speed that the user selected while the clock was paused. The host takes it only with the next play. */
  readonly wantedSpeed: number | null
  readonly wantedClock: ClockMode | null
  /** A panel that should get the focus. `count` makes two requests in a row different. */
  readonly focusRequest: { readonly panel: string; readonly count: number } | null
}

export const useMode = create<Mode>(() => ({
  present: false,
  embed: false,
  attached: false,
  course: false,
  experiment: false,
  report: false,
  review: false,
  draft: null,
  dropScreen: false,
  lab: false,
  typing: false,
  typed: '',
  given: null,
  view: null,
  etcdLog: null,
  blank: false,
  drawerTab: null,
  dialog: null,
  wantedSpeed: null,
  wantedClock: null,
  focusRequest: null,
}))

export const setLab = (lab: boolean): void => useMode.setState({ lab })
export const setPresent = (present: boolean): void => useMode.setState({ present, blank: false })
export const openDialog = (dialog: string | null): void => useMode.setState({ dialog })

/** Leaves a dialog open that has taken this one's place. */
export function closeDialog(dialog: string): void {
  if (useMode.getState().dialog === dialog) openDialog(null)
}

/** Opens a tab of the drawer. With `focus`, focuses the panel's `[data-autofocus]`, or else the panel itself. */
export function openDrawerTab(panel: string, options: { readonly focus: boolean }): void {
  if (!useSettings.getState().tools) showTools(true)
  useMode.setState(({ focusRequest }) => ({
    lab: true,
    drawerTab: panel,
    ...(options.focus ? { focusRequest: { panel, count: (focusRequest?.count ?? 0) + 1 } } : {}),
  }))
}

/** Moves the focus to the terminal below the stage. The lab always shows it. */
export function openTerminal(): void {
  const isTaught = teaches(useView.getState())
  showPane('terminal')
  useMode.setState(({ typing, present, lab, focusRequest }) => ({
    typing: typing || present || (isTaught && !lab),
    focusRequest: { panel: 'kubectl', count: (focusRequest?.count ?? 0) + 1 },
  }))
}

/** Opens the terminal with this line, which replaces the current input. */
export function fillTerminal(line: string): void {
  useMode.setState({ given: line })
  openTerminal()
}

/** Closes the terminal below the stage, and removes its input. */
export const closeTerminal = (): void => useMode.setState({ typing: false, typed: '', given: '' })

export const ENTER = '\n'
export const BACKSPACE = '\b'
/** Ctrl+C. */
export const INTERRUPT = '\u0003'

/** Opens the terminal for a user who has already started to type. */
export function typeInTerminal(keys: string): void {
  const isFirst = useMode.getState().typed === ''
  useMode.setState(({ typed }) => ({ typed: typed + keys }))
  if (isFirst) openTerminal()
}

/** `isRequested` is true while an export needs a full-size copy of the Architecture view's figure. */
export const useFullSizeFigure = create(() => ({ isRequested: false }))
