// A modal dialog with a title. It brings Base UI with it, so load its users lazily.

import './dialog.css'
import { Dialog as Base } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import { useTexts } from '../../i18n/use-texts.ts'
import { Button } from './button.tsx'
import { Card } from './card.tsx'

interface DialogProps {
  readonly title: string
  onClose(): void
  readonly children: ReactNode
}

/** It is open while it is drawn. */
export function Dialog({ title, onClose, children }: DialogProps) {
  const { close } = useTexts().app
  return (
    <Base.Root open onOpenChange={(isOpen) => (isOpen ? undefined : onClose())}>
      <Base.Portal>
        <Base.Backdrop className="dialog-backdrop" />
        <Base.Popup render={<Card floats />} className="dialog">
          <div className="dialog-head">
            <Base.Title>{title}</Base.Title>
            <Base.Close render={<Button variant="quiet" shape="square" />} aria-label={close} title={close}>
              ✕
            </Base.Close>
          </div>
          <div className="dialog-body">{children}</div>
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  )
}
