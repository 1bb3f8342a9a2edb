// A modal dialog with a title. It brings Base UI with it, so load its users lazily.

import './dialog.css'
import { Dialog as Base } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import { useRef } from 'react'
import { useTexts } from '../../i18n/use-texts.ts'
import { Button } from './button.tsx'
import { Card } from './card.tsx'

interface DialogProps {
  readonly title: string
  /** True for a dialog that is one field with its answers. It stands near the top, begins in that field, and shows no title. */
  readonly isPrompt?: boolean
  onClose(): void
  readonly children: ReactNode
}

/** It is open while it is drawn. */
export function Dialog({ title, isPrompt = false, onClose, children }: DialogProps) {
  const { close } = useTexts().app
  const body = useRef<HTMLDivElement>(null)
  return (
    <Base.Root open onOpenChange={(isOpen) => (isOpen ? undefined : onClose())}>
      <Base.Portal>
        <Base.Backdrop className="dialog-backdrop" />
        <Base.Popup
          render={<Card floats />}
          className="dialog"
          data-prompt={isPrompt}
          initialFocus={isPrompt ? () => body.current?.querySelector('input') ?? true : undefined}
        >
          <div className="dialog-head">
            <Base.Title className={isPrompt ? 'visually-hidden' : undefined}>{title}</Base.Title>
            <Base.Close render={<Button variant="quiet" shape="square" />} aria-label={close} title={close}>
              ✕
            </Base.Close>
          </div>
          <div ref={body} className="dialog-body">
            {children}
          </div>
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  )
}
