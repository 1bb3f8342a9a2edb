// Renders the open dialog panel, if any. Every page can open dialogs from its menu.

import { useEffect } from 'react'
import type { RenderFailure } from '../../ui/design/error-boundary.tsx'
import { ErrorBoundary } from '../../ui/design/error-boundary.tsx'
import { loadable } from '../../ui/design/loadable.tsx'
import { LoadingBoundary } from '../../ui/design/loading-boundary.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { panels } from '../../ui/page/panels/index.ts'
import type { Panel } from '../../ui/page/panels/shared/panel.ts'
import { PanelBody } from '../../ui/page/panels/shared/panel-body.tsx'
import { getErrorMessage } from '../../ui/store/error-message.ts'
import { openDialog, SAVED_WORK_DIALOG, useMode } from '../../ui/store/mode.ts'
import { notify } from '../../ui/store/notices.ts'

export const Dialog = loadable(async () => (await import('../../ui/design/controls/dialog.tsx')).Dialog)

/** It lists the records of several features, so it can't be in the registry of `ui`. */
const savedWork: Panel = {
  id: SAVED_WORK_DIALOG,
  placement: 'dialog',
  title: (texts) => texts.app.savedWork,
  component: loadable(async () => (await import('./saved-work/saved-work-panel.tsx')).SavedWorkPanel),
}

export function DialogPanel() {
  const dialogId = useMode((mode) => mode.dialog)
  const panel = [...panels, savedWork].find(({ id, placement }) => placement === 'dialog' && id === dialogId)
  return panel === undefined ? null : (
    <ErrorBoundary key={panel.id} fallback={(failure) => <FailedDialog {...failure} />}>
      <LoadingBoundary>
        <OpenDialog panel={panel} />
      </LoadingBoundary>
    </ErrorBoundary>
  )
}

/** Closes the dialog, so that its button can try again. */
function FailedDialog({ downloadError }: RenderFailure) {
  const { panelFailed } = useTexts().app
  const message = downloadError === null ? panelFailed : getErrorMessage(downloadError)
  useEffect(() => {
    notify(message)
    openDialog(null)
  }, [message])
  return null
}

const OpenDialog = ({ panel }: { readonly panel: Panel }) => (
  <Dialog title={panel.title(useTexts())} onClose={() => openDialog(null)}>
    <PanelBody panel={panel} />
  </Dialog>
)
