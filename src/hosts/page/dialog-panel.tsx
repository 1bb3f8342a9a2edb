// The open dialog, if there is one: a panel of place `dialog`.

import { Suspense } from 'react'
import { loadable } from '../../ui/design/loadable.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { panels } from '../../ui/panels/index.ts'
import { PanelBody } from '../../ui/panels/shared/panel-body.tsx'
import { openDialog, useMode } from '../../ui/store/mode.ts'

export const Dialog = loadable(async () => (await import('../../ui/design/controls/dialog.tsx')).Dialog)

export function DialogPanel() {
  const texts = useTexts()
  const wanted = useMode((mode) => mode.dialog)
  const panel = panels.find(({ id, place }) => place === 'dialog' && id === wanted)
  return panel === undefined ? null : (
    <Suspense fallback={null}>
      <Dialog key={panel.id} title={panel.title(texts)} onClose={() => openDialog(null)}>
        <PanelBody panel={panel} />
      </Dialog>
    </Suspense>
  )
}
