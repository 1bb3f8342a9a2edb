// A command on a button. Lines break between its words only, not after a hyphen.
import type { ReactNode } from 'react'
import { inPlace } from './in-place.ts'

const whole = (word: string): ReactNode => <span>{word} </span>

export const CommandLine = ({ line }: { readonly line: string }) => (
  <code>{inPlace(line.split(' ').map(whole))}</code>
)
