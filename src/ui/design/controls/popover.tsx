// A card that opens beside its button. It brings Base UI with it, so load its users lazily.

import { Popover as Base } from '@base-ui/react/popover'
import type { ReactElement, ReactNode } from 'react'
import { Card } from './card.tsx'
import { isOnAnchor } from './is-on-anchor.ts'

interface PopoverProps
  extends Pick<Base.Root.Props, 'open' | 'onOpenChange'>,
    Pick<Base.Positioner.Props, 'side' | 'align'> {
  /** A `Button`. */
  readonly trigger: ReactElement
  /** The accessible name. */
  readonly label: string
  readonly className: string
  readonly children: ReactNode
}

export const Popover = ({ trigger, label, side, align, className, children, ...state }: PopoverProps) => (
  <Base.Root {...state}>
    <Base.Trigger render={trigger} />
    <Base.Portal>
      <Base.Positioner className="popup-place" side={side} align={align} sideOffset={6} collisionPadding={8}>
        <Base.Popup render={<Card floats />} className={className} aria-label={label}>
          {children}
        </Base.Popup>
      </Base.Positioner>
    </Base.Portal>
  </Base.Root>
)

interface PopoverAtProps extends Pick<PopoverProps, 'label' | 'className' | 'children'> {
  readonly anchor: HTMLElement
  onClose(): void
}

/** For a button that is drawn before this code has loaded. It is open while it is drawn. */
export const PopoverAt = ({ anchor, label, className, onClose, children }: PopoverAtProps) => (
  <Base.Root
    open
    onOpenChange={(isOpen, cause) => (isOpen || isOnAnchor(cause, anchor) ? undefined : onClose())}
  >
    <Base.Portal>
      <Base.Positioner
        className="popup-place"
        anchor={anchor}
        align="start"
        sideOffset={6}
        collisionPadding={8}
      >
        <Base.Popup
          render={<Card floats />}
          className={className}
          aria-label={label}
          finalFocus={() => anchor}
        >
          {children}
        </Base.Popup>
      </Base.Positioner>
    </Base.Portal>
  </Base.Root>
)

/** Closes the popover when it is pressed. Its `render` is a `Button`. */
export const PopoverClose = Base.Close

export const PopoverDescription = Base.Description
