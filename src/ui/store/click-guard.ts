// Ignores clicks on buttons that have just changed. The simulation clock is held (temporarily paused) while a
// `data-steady` button, whose label describes a future event, is hovered or focused. If a label changes
// anyway, an immediate click is ignored. A `data-action` button changes the cluster, so it briefly ignores
// clicks after appearing under a stationary pointer. All other buttons accept clicks without a delay.

import { request } from './backend.ts'
import { useClockHold } from './clock-hold.ts'
import { useMode } from './mode.ts'
import type { Selection } from './selection.ts'
import { useSelection } from './selection.ts'
import { getActiveLesson, useView } from './view.ts'

/**
 * The hold is released after this much inactivity, since the user is unlikely to click and may wonder why the
 * cluster has stopped.
 */
const MAX_HOLD_MILLIS = 10_000
/** The minimum time needed to read a label and click it. */
const MIN_READ_MILLIS = 300
/** The time that a user needs to notice a new button, and to stop a press that was meant for the old one. */
const MIN_VISIBLE_MILLIS = 700
/** A label change this soon after a click is treated as a result of that click. */
const CLICK_EFFECT_MILLIS = 1_000
/**
 * While the pointer stays within this margin of a clicked button, the user is watching the result, so the
 * clock isn't held again.
 */
const CLICK_MARGIN_PIXELS = 24

const CONTROL_SELECTOR = 'button, a[href], [role="menuitem"]'

interface PointerPosition {
  readonly x: number
  readonly y: number
}

let holdTimer: number | undefined
let typingTimer: number | undefined
let pointer: PointerPosition = { x: -1, y: -1 }
/** The bounds of the last clicked button, until the pointer leaves them. */
let clickedRect: DOMRect | null = null
let lastClick = { at: Number.NEGATIVE_INFINITY, button: null as Element | null, label: '' }
/** The hovered or focused button, and when its label last changed. */
let tracked = {
  button: null as Element | null,
  label: '',
  changedAt: Number.NEGATIVE_INFINITY,
  /** True if the button appeared under a resting pointer. */
  isNew: false,
}

const findControl = (target: EventTarget | null): Element | null =>
  target instanceof Element ? target.closest(CONTROL_SELECTOR) : null

/** The label without numbers, because a countdown doesn't change the meaning. */
const getStableLabel = (button: Element): string =>
  (button.getAttribute('aria-label') ?? button.textContent ?? '').replaceAll(/\d+/g, '')

const isWithinMargin = ({ left, right, top, bottom }: DOMRect, { x, y }: PointerPosition): boolean =>
  x > left - CLICK_MARGIN_PIXELS &&
  x < right + CLICK_MARGIN_PIXELS &&
  y > top - CLICK_MARGIN_PIXELS &&
  y < bottom + CLICK_MARGIN_PIXELS

function syncHold(): void {
  const { isOverButton, isTyping, isCovered, isInspecting, isPresenting } = useClockHold.getState()
  if (isCovered || isInspecting || isPresenting) return request('hold', true)
  // Release even if no frame has confirmed the hold yet, because the pointer may have only passed over the
  // button.
  if (!(isOverButton || isTyping)) request('hold', false)
  // Don't hold during a lesson step's animation, which is short and stops automatically.
  else if (useView.getState().clock.playing && getActiveLesson(useView.getState())?.phase !== 'moving')
    request('hold', true)
}

function hold(): void {
  window.clearTimeout(holdTimer)
  // Presentations have no timeout, because the presenter may talk for longer and can continue with the
  // presentation remote.
  if (!useMode.getState().present) holdTimer = window.setTimeout(release, MAX_HOLD_MILLIS)
  if (useClockHold.getState().isOverButton) return
  useClockHold.setState({ isOverButton: true })
  syncHold()
}

function release(): void {
  window.clearTimeout(holdTimer)
  if (!useClockHold.getState().isOverButton) return
  useClockHold.setState({ isOverButton: false })
  syncHold()
}

/**
 * Holds the clock while the user types a command. Call this on every change to the line. An empty line
 * releases the hold.
 */
export function holdWhileTyping(line: string): void {
  window.clearTimeout(typingTimer)
  const typing = line !== ''
  if (!typing && !useClockHold.getState().isTyping) return
  if (typing) typingTimer = window.setTimeout(holdWhileTyping, MAX_HOLD_MILLIS, '')
  useClockHold.setState({ isTyping: typing })
  syncHold()
}

const labelObserver = new MutationObserver(() => {
  const { button, label } = tracked
  if (button === null || getStableLabel(button) === label) return
  tracked = { ...tracked, label: getStableLabel(button), changedAt: performance.now() }
})

/** @param isNew true if the button appeared under a resting pointer */
function trackButton(button: Element | null, isNew: boolean): void {
  if (button === tracked.button) return
  labelObserver.disconnect()
  tracked = {
    button,
    label: button === null ? '' : getStableLabel(button),
    changedAt: isNew ? performance.now() : Number.NEGATIVE_INFINITY,
    isNew,
  }
  if (button !== null)
    labelObserver.observe(button, { subtree: true, childList: true, characterData: true, attributes: true })
}

function onPointer({ target, clientX: x, clientY: y, pointerType }: PointerEvent): void {
  if (pointerType === 'touch') return
  const control = findControl(target)
  // Browsers also send this event if the page moves below a resting pointer.
  const hasMoved = x !== pointer.x || y !== pointer.y
  trackButton(control, !hasMoved)
  if (!hasMoved) return
  pointer = { x, y }
  if (clickedRect !== null && isWithinMargin(clickedRect, pointer)) return
  clickedRect = null
  if (control?.closest('[data-steady]') == null) release()
  else hold()
}

function onFocus({ target }: FocusEvent): void {
  const control = findControl(target)
  if (control === null || !control.matches(':focus-visible')) return
  trackButton(control, false)
  if (control.closest('[data-steady]') !== null) hold()
}

function isTooSoon(button: Element | null, now: number): boolean {
  if (button === null || button !== tracked.button) return false
  if (button.closest('[data-steady], [data-action]') === null) return false
  const millis = now - tracked.changedAt
  // The delay applies even if the user's previous click made the button appear.
  if (tracked.isNew && button.closest('[data-action]') !== null) return millis < MIN_VISIBLE_MILLIS
  const wasChangedByClick = tracked.changedAt - lastClick.at <= CLICK_EFFECT_MILLIS
  return millis < MIN_READ_MILLIS && !wasChangedByClick
}

/**
 * Returns true if a double click began on a different button. Buttons inside `data-rapid` are exempt, because
 * they are meant to be pressed in quick succession, like the keys of a keyboard.
 */
function isStrayDoubleClick(event: MouseEvent, button: Element): boolean {
  if (event.detail < 2 || button.closest('[data-rapid]') !== null) return false
  return button !== lastClick.button || getStableLabel(button) !== lastClick.label
}

function onClick(event: MouseEvent): void {
  const button = findControl(event.target)
  const now = performance.now()
  const label = button === null ? '' : getStableLabel(button)
  if (button !== null && (isStrayDoubleClick(event, button) || isTooSoon(button, now))) {
    event.preventDefault()
    event.stopPropagation()
    return
  }
  lastClick = { at: now, button, label }
  clickedRect = button?.getBoundingClientRect() ?? null
  release()
}

/** Holds the clock while the screen is blanked or the share dialog is open. */
export function holdWhileCovered(isCovered: boolean): void {
  useClockHold.setState({ isCovered })
  syncHold()
}

/** Holds the clock while a presenter discusses the current state. */
export function holdForPresenter(isPresenting: boolean): void {
  useClockHold.setState({ isPresenting })
  syncHold()
}

/** Holds a lesson's animation while the user inspects a selection, so that they don't miss any of it. */
function holdWhileInspecting({ selected }: Selection): void {
  const isInspecting =
    selected !== null &&
    (useClockHold.getState().isInspecting || getActiveLesson(useView.getState())?.phase === 'moving')
  if (useClockHold.getState().isInspecting === isInspecting) return
  useClockHold.setState({ isInspecting })
  syncHold()
}

/** Installs the document-wide listeners that guard all buttons. */
export function installClickGuard(): void {
  document.addEventListener('pointermove', onPointer, { capture: true })
  document.addEventListener('pointerover', onPointer, { capture: true })
  document.documentElement.addEventListener('pointerleave', release)
  document.addEventListener('focusin', onFocus)
  document.addEventListener('focusout', release)
  document.addEventListener('click', onClick, { capture: true })
  useSelection.subscribe(holdWhileInspecting)
}
