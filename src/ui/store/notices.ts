// Messages about invalid input and the state of the session. The page shows them in a bar until the user closes it.

import { create } from 'zustand'

interface NoticeOptions {
  /** The default is a warning. A `blocking` notice can't be closed, because the page doesn't work while it applies. */
  readonly severity?: 'info' | 'blocking'
  readonly actions?: readonly { readonly label: string; run(): void }[]
  /** Called if the user closes the notice. Newer notices don't displace one that has this callback. */
  readonly onClose?: () => void
}

export interface Notice extends NoticeOptions {
  readonly id: number
  readonly text: string
}

interface Notices {
  readonly notices: readonly Notice[]
  readonly lastId: number
}

const MAX_NOTICES = 3

export const useNotices = create<Notices>(() => ({ notices: [], lastId: 0 }))

/**
 * Shows a message, replacing any notice with the same text. Only the newest `MAX_NOTICES` notices, the
 * blocking ones and those with `onClose` are kept.
 */
export function notify(text: string, options: NoticeOptions = {}): void {
  useNotices.setState(({ notices, lastId }) => {
    const id = lastId + 1
    const all = [...notices.filter((notice) => notice.text !== text), { ...options, id, text }]
    const firstRecentIndex = all.length - MAX_NOTICES
    return {
      notices: all.filter(
        ({ severity, onClose }, index) =>
          severity === 'blocking' || onClose !== undefined || index >= firstRecentIndex,
      ),
      lastId: id,
    }
  })
}

export const dismiss = (id: number): void =>
  useNotices.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) }))

/** Like `notify`. Returns a function that removes the notice. */
export function showNotice(text: string, options?: NoticeOptions): () => void {
  notify(text, options)
  const { lastId } = useNotices.getState()
  return () => dismiss(lastId)
}
