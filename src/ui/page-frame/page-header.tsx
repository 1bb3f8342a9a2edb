// The header of a page with a cluster: where the reader is, and then the page's buttons.

import './page-header.css'
import type { ReactNode } from 'react'

interface Props {
  readonly children?: ReactNode
}

export const PageHeader = ({ children }: Props) => <header className="header">{children}</header>

/** @param children the links to the pages above this one, and its title */
export const HeaderPath = ({ children }: Props) => <div className="header-where">{children}</div>
