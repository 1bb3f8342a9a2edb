// A part of the layer of contents, at its place.

import type { ReactNode } from 'react'
import type { Rect } from '../layout/geometry.ts'

interface BoxProps {
  readonly rect: Rect
  readonly className?: string
  readonly children: ReactNode
}

export const Box = ({ rect: { x, y, width, height }, className = '', children }: BoxProps) => (
  <div
    className={`contents-box ${className}`}
    style={{ transform: `translate(${x}px, ${y}px)`, width, height }}
  >
    {children}
  </div>
)
