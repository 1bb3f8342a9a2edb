import { expect, test } from 'vitest'
import { parseKeyPress } from '../../testing/key-press.ts'
import type { KeyContext, KeyRoute } from './key-routing.ts'
import { routeKey } from './key-routing.ts'

/**
 * `line` is the state of the command line: `ready` holds the lesson's next command, and `typing` the user's
 * input. For `focus`, `overlay` is a dialog or menu, and `overlay-input` is a part of one that handles all keys.
 */
const defaultContext: KeyContext = { focus: 'page', isPointerFocus: true, line: 'empty', isPresenting: false }
const route = (press: string, context: Partial<KeyContext>): KeyRoute =>
  routeKey(parseKeyPress(press), { ...defaultContext, ...context })

const printableChars = Array.from({ length: 94 }, (_, index) => String.fromCharCode(33 + index))

test.each<[string, Partial<KeyContext>]>([
  ['the page', {}],
  ['a button that was clicked', { focus: 'button' }],
  ['a button that was reached by Tab', { focus: 'button', isPointerFocus: false }],
  ['a diagram item', { focus: 'item' }],
  ['a table', { focus: 'list' }],
])('sends printable characters to the terminal when the focus is on %s', (_, context) => {
  for (const line of ['empty', 'ready', 'typing'] as const)
    expect(printableChars.filter((char) => route(char, { ...context, line }) !== 'type')).toEqual(
      line === 'typing' ? [] : ['?'],
    )
  // Without a terminal, these keys do nothing.
  expect(printableChars.filter((char) => route(char, { ...context, line: 'none' }) !== null)).toEqual(['?'])
})

test.each<[string, Partial<KeyContext>, KeyRoute]>([
  [' ', {}, 'play-pause'],
  [' ', { focus: 'button' }, 'play-pause'],
  [' ', { focus: 'button', line: 'typing' }, 'type'],
  // Keyboard users press the focused button.
  [' ', { focus: 'button', isPointerFocus: false }, null],
  [' ', { focus: 'button', isPointerFocus: false, line: 'typing' }, null],
  [' ', { focus: 'item', isPointerFocus: false }, 'play-pause'],
  [' ', { focus: 'item', isPointerFocus: false, line: 'typing' }, null],
  ['Enter', { focus: 'item', isPointerFocus: false }, null],
  ['Enter', { focus: 'button', isPointerFocus: false }, null],
  ['Enter', { focus: 'button' }, 'type'],
  // Enter runs the typed line, and doesn't press the button again.
  ['Enter', { focus: 'button', line: 'typing' }, 'type'],
  ['Backspace', {}, null],
  ['Backspace', { line: 'typing' }, 'type'],
  ['ArrowRight', {}, 'next'],
  ['ArrowRight', { line: 'typing' }, 'type'],
  ['ArrowRight', { focus: 'list' }, null],
  ['PageDown', { line: 'ready' }, 'next-milestone'],
  ['PageDown', { line: 'typing' }, null],
  ['Control+v', { focus: 'item' }, 'type'],
  ['Meta+v', { focus: 'item' }, 'type'],
  ['Shift+Insert', { focus: 'item' }, 'type'],
  ['Control+v', { line: 'none' }, null],
  ['Control+c', {}, null],
  // IME input and a dead key.
  ['Process', { focus: 'item' }, 'type'],
  ['Dead', { focus: 'item' }, 'type'],
  ['Alt+k', { line: 'typing' }, 'kill'],
  ['Alt+k', { line: 'none' }, 'kill'],
])('routes %s in the context %o to %s', (press, context, expected) => {
  expect(route(press, context)).toBe(expected)
})

test.each<[string, KeyContext['line'], KeyRoute]>([
  ['k', 'empty', null],
  [' ', 'empty', 'play-pause'],
  ['ArrowLeft', 'empty', 'previous'],
  // ArrowUp browses the terminal's history.
  ['ArrowUp', 'empty', null],
  [' ', 'ready', 'play-pause'],
  ['ArrowLeft', 'ready', null],
  [' ', 'typing', null],
  ['?', 'typing', null],
  ['PageDown', 'typing', null],
  ['Escape', 'typing', 'escape'],
  ['Alt+k', 'typing', 'kill'],
  // Option types these characters on many Macs.
  ['Alt+|', 'typing', null],
  ['Alt+Dead', 'typing', null],
])('in the terminal, routes %s with the line state %s to %s', (press, line, expected) => {
  expect(route(press, { focus: 'terminal', line, isPointerFocus: false })).toBe(expected)
})

test('dialogs, menus and text fields take priority over page shortcuts', () => {
  for (const press of ['k', ' ', 'Escape', 'Alt+k', 'ArrowLeft'])
    expect(route(press, { focus: 'overlay-input' }), press).toBeNull()
  for (const press of [' ', 'Enter', 'Escape', 'Alt+k', 'Control+c', 'ArrowDown'])
    expect(route(press, { focus: 'overlay' }), press).toBeNull()
  for (const press of ['k', '7', '/', '?']) {
    expect(route(press, { focus: 'overlay' }), press).toBe('type')
    expect(route(press, { focus: 'overlay', line: 'none' }), press).toBeNull()
  }
  for (const press of ['k', ' ', '?', 'ArrowLeft', 'Home', 'Control+v'])
    expect(route(press, { focus: 'field' }), press).toBeNull()
  expect(route('Escape', { focus: 'field' })).toBe('escape')
})

test('in presentation mode, a remote blanks the screen unless a command is being typed', () => {
  for (const press of ['.', 'b', 'B']) {
    expect(route(press, { isPresenting: true }), press).toBe('blank')
    expect(route(press, { isPresenting: true, line: 'none' }), press).toBe('blank')
    expect(route(press, { isPresenting: true, line: 'typing' }), press).toBe('type')
  }
})

test('in presentation mode, page keys work even with a partly typed command', () => {
  for (const focus of ['page', 'terminal'] as const)
    expect(route('PageDown', { isPresenting: true, line: 'typing', focus })).toBe('next-milestone')
  expect(route('PageDown', { line: 'typing', focus: 'terminal' })).toBe(null)
})
