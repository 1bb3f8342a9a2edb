// The message that replaces a page that can't be shown.

import './error-page.css'
import type { ReactNode } from 'react'
import { Button } from '../../ui/design/controls/button.tsx'
import type { RenderFailure } from '../../ui/design/error-boundary.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'

const reload = (): void => window.location.reload()

export function RenderErrorPage({ downloadError, reset }: RenderFailure) {
  const { app } = useTexts()
  if (downloadError === null)
    return (
      <FullPageError title={app.pageFailedTitle}>
        <p>{app.pageBugDescription}</p>
      </FullPageError>
    )
  // Only a reload helps if the browser remembers the failure, or if a new release has replaced the file.
  const retry = (): void => void downloadError.retry().then(reset, reload)
  return (
    <FullPageError title={app.pageFailedTitle} onRetry={retry}>
      <p>{app.pageFailedDescription}</p>
    </FullPageError>
  )
}

interface FullPageErrorProps {
  readonly title: string
  readonly onRetry?: () => void
  readonly children: ReactNode
}

export function FullPageError({ title, onRetry = reload, children }: FullPageErrorProps) {
  const { app } = useTexts()
  return (
    <main className="full-page-error" role="alert">
      <h1>{title}</h1>
      {children}
      <Button onClick={onRetry}>{app.retry}</Button>
    </main>
  )
}
