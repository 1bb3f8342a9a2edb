// Mounts the page. React DOM is twice the size of the entry, so it is kept out of it to start the worker sooner.

import type { ReactNode } from 'react'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'

export const render = (root: Element, page: ReactNode): void =>
  createRoot(root).render(<StrictMode>{page}</StrictMode>)
