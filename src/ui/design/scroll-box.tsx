// A scrollable part of the page. It can have the focus, because arrow keys scroll only the focused element.
import type { HTMLAttributes, Ref } from 'react'
import { createElement } from 'react'

interface ScrollBoxProps extends HTMLAttributes<HTMLElement> {
  readonly as: 'pre' | 'section' | 'div'
  readonly ref?: Ref<HTMLDivElement>
}

export const ScrollBox = ({ as, ...attributes }: ScrollBoxProps) =>
  createElement(as, { ...attributes, tabIndex: 0 })
