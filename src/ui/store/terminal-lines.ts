// Lines that the text of an exercise offers, for the terminal. The panel of the terminal runs them in their order, like typed ones.

import { ENTER, fillTerminal, INTERRUPT, typeInTerminal } from './mode.ts'

/** A text of several lines is one command where the shell sees one, as in a real terminal. */
export function runInTerminal(text: string, interruptsFirst: boolean): void {
  typeInTerminal(`${interruptsFirst ? INTERRUPT : ''}${text}${ENTER}`)
}

export const takeIntoTerminal = (text: string): void => fillTerminal(text)
