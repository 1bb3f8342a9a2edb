// A menu with items, groups and submenus that opens at a point or below a button. It imports Base UI, so
// components that use it should be loaded lazily. `data-steady` pauses the simulation clock while an item is
// hovered or focused (see `click-guard.ts`).

import './menu.css'
import { Menu as Base } from '@base-ui/react/menu'
import type { FocusEvent, ReactNode } from 'react'
import { useMemo, useRef } from 'react'
import { classNames } from '../class-names.ts'
import { Card } from './card.tsx'
import { isAnchorEvent } from './is-anchor-event.ts'

const POSITIONER_PROPS = {
  className: 'popup-positioner',
  collisionPadding: 8,
  positionMethod: 'fixed',
} as const

interface MenuProps {
  readonly label: string
  /** The button that opened the menu, or a point in viewport coordinates. */
  readonly position: HTMLElement | { readonly x: number; readonly y: number }
  onClose(): void
  readonly children: ReactNode
}

/**
 * The menu is open for as long as it is mounted. It focuses its first item, and restores the previous focus
 * when it closes.
 */
export function Menu({ label, position, onClose, children }: MenuProps) {
  const button = position instanceof HTMLElement ? position : null
  const anchor = useMemo(
    () =>
      position instanceof HTMLElement
        ? position
        : { getBoundingClientRect: () => new DOMRect(position.x, position.y, 0, 0) },
    [position],
  )
  const previousFocus = useMemo(() => ({ current: document.activeElement as HTMLElement | null }), [])
  const isFirstFocus = useRef(true)
  const focusFirstItem = ({ currentTarget }: FocusEvent<HTMLDivElement>): void => {
    if (isFirstFocus.current) currentTarget.querySelector<HTMLElement>('[role="menuitem"]')?.focus()
    isFirstFocus.current = false
  }
  return (
    <Base.Root
      open
      modal={false}
      onOpenChange={(isOpen, eventDetails) => {
        const isButtonPress = button !== null && isAnchorEvent(eventDetails, button)
        if (!isOpen && !isButtonPress) onClose()
      }}
    >
      <Base.Portal>
        <Base.Positioner
          anchor={anchor}
          side="bottom"
          align={button === null ? 'start' : 'end'}
          sideOffset={button === null ? 0 : 6}
          {...POSITIONER_PROPS}
        >
          <Base.Popup
            render={<Card isFloating />}
            className="menu"
            data-steady
            aria-label={label}
            finalFocus={previousFocus}
            onFocus={focusFirstItem}
          >
            {children}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}

interface SectionProps {
  readonly label: string
  readonly children: ReactNode
}

export const Submenu = ({ label, children }: SectionProps) => (
  <Base.SubmenuRoot>
    <Base.SubmenuTrigger className="menu-item menu-submenu-trigger">
      {label}
      <span aria-hidden="true">›</span>
    </Base.SubmenuTrigger>
    <Base.Portal>
      <Base.Positioner alignOffset={-6} {...POSITIONER_PROPS}>
        <Base.Popup render={<Card isFloating />} className="menu menu-wide" data-steady>
          {children}
        </Base.Popup>
      </Base.Positioner>
    </Base.Portal>
  </Base.SubmenuRoot>
)

export const MenuGroup = ({ label, children }: SectionProps) => (
  <Base.Group>
    <Base.GroupLabel className="menu-group">{label}</Base.GroupLabel>
    {children}
  </Base.Group>
)

export const MenuItem = ({ className, ...attributes }: Base.Item.Props & { readonly className?: string }) => (
  <Base.Item className={classNames('menu-item', className)} {...attributes} />
)

export const MenuSeparator = () => <Base.Separator className="menu-separator" />

/** Hidden from screen readers, because it duplicates the menu's label. */
export const MenuTitle = ({ children }: { readonly children: ReactNode }) => (
  <p className="menu-title" aria-hidden="true">
    {children}
  </p>
)
