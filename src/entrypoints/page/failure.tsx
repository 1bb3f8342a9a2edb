// Displays internal errors: a violated simulator invariant, or a worker that failed to start.

import './failure.css'
import { Button } from '../../ui/design/controls/button.tsx'
import { TextWithCode } from '../../ui/design/sentence.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { openDialog } from '../../ui/store/mode.ts'
import { useView } from '../../ui/store/view.ts'
import { mayRestore, startOver } from './autosave/lazy.ts'
import { FullPageError } from './error-page.tsx'

export function SimulationFailureBanner() {
  const { app } = useTexts()
  const failure = useView((view) => view.failure)
  if (failure === null) return null
  return (
    <section className="failure" role="alert" aria-label={app.failureTitle}>
      <h2>{app.failureTitle}</h2>
      <pre>{failure.message}</pre>
      <dl>
        <dt>{app.failureSeed}</dt>
        <dd>{failure.seed}</dd>
        <dt>{app.failureSeq}</dt>
        <dd>{failure.seq}</dd>
        <dt>{app.failureProcess}</dt>
        <dd>{failure.process}</dd>
      </dl>
      <p>{app.failureDescription}</p>
      <p>
        <Button size="small" onClick={() => openDialog('mistake')}>
          {app.reportProblem}
        </Button>
      </p>
    </section>
  )
}

export function BackendErrorPage({ reason }: { readonly reason: string }) {
  const { app } = useTexts()
  return (
    <FullPageError title={app.backendFailedTitle}>
      <p>{app.backendFailedDescription}</p>
      <pre>
        <TextWithCode text={reason} />
      </pre>
      {/* The saved session may be the cause. */}
      {mayRestore() ? <Button onClick={startOver}>{app.startOver}</Button> : null}
    </FullPageError>
  )
}
