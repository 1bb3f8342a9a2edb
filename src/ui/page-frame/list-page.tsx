// The frame of a page that scrolls as a whole, such as the start page, and the parts of its lists.

import './list-page.css'
import type { ComponentProps, ReactNode } from 'react'
import { classNames } from '../design/class-names.ts'

interface Props {
  readonly children: ReactNode
}

export const ListPage = ({ className, children }: Props & { readonly className: string }) => (
  <div className={classNames('course', className)}>{children}</div>
)

/** @param children the site's name, and then the page's controls */
export const ListPageHeader = ({ children }: Props) => <header className="course-head">{children}</header>

/** @param children a heading and a list */
export const ListPart = ({ children }: Props) => <section className="lesson-list-part">{children}</section>

/** @param children one link */
export const ListRow = ({ children }: Props) => <li className="lesson-list-lesson">{children}</li>

/** How far the reader is. With `data-shown={false}`, a narrow page leaves it out. */
export const ListRowState = (attributes: Omit<ComponentProps<'span'>, 'className'>) => (
  <span className="lesson-list-state" {...attributes} />
)
