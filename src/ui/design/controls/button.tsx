// The button, and a link that looks like one. A caller's class places it; the variant and the size give it its look.
// It is the browser's own element: each page has buttons in its first load, and Base UI's adds nothing that they need.

import './button.css'
import type { ComponentProps } from 'react'
import { classNames } from '../class-names.ts'

interface Look {
  /**
   * - `primary`: the next thing to do. A screen has one.
   * - `muted`: stands in the primary button's place while something moves.
   * - `strong`: a fix, or a way back. `danger`: breaks something.
   * - `secondary`, the default, has a frame. `quiet` has none.
   * - `link`: underlined words within a text.
   * - `plain`: no look at all, for rows and for the things in a picture.
   */
  readonly variant?: 'primary' | 'muted' | 'strong' | 'danger' | 'secondary' | 'quiet' | 'link' | 'plain'
  /** `medium` by default. `link` and `plain` have no size; they take the font of the text around them. */
  readonly size?: 'small' | 'medium' | 'large'
  /** `line`, the default, never wraps. `lines` wraps. `square` holds one icon or sign. */
  readonly shape?: 'line' | 'lines' | 'square'
}

/** Turns the look into the attributes that the stylesheet reads, and keeps all others. */
function attributesOf<Props extends Look & { readonly className?: string | undefined }>({
  variant,
  size,
  shape,
  className,
  ...others
}: Props) {
  const isBox = variant !== 'link' && variant !== 'plain'
  return {
    ...others,
    className: classNames('button', className),
    'data-variant': variant ?? 'secondary',
    'data-size': isBox ? (size ?? 'medium') : undefined,
    'data-shape': shape,
  }
}

export type ButtonProps = Look & ComponentProps<'button'>
export type ButtonLinkProps = Look & ComponentProps<'a'>

export const Button = (props: ButtonProps) => <button type="button" {...attributesOf(props)} />

export const ButtonLink = (props: ButtonLinkProps) => <a {...attributesOf(props)} />
