// The page that is drawn. The start page gives way to the lab when the reader drops files on it. Loading the lab by its address
// would lose the files, which are stored nowhere.

import type { ComponentType } from 'react'
import { create } from 'zustand'

const useLab = create<{ readonly lab: ComponentType | null }>(() => ({ lab: null }))

export const showLab = (lab: ComponentType): void => useLab.setState({ lab })

export function whenLabIsShown(action: () => void): void {
  const stop = useLab.subscribe(() => {
    stop()
    action()
  })
}

export function ShownPage({ first }: { readonly first: ComponentType }) {
  const Page = useLab(({ lab }) => lab) ?? first
  return <Page />
}
