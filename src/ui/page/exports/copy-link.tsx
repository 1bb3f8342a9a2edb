// The button that copies a link to the current step of a walkthrough, and opens the dialog that shows the link.

import { Button } from '../../design/controls/button.tsx'
import { reserveCopy } from '../../design/copy-text.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { openDialog } from '../../store/mode.ts'
import { useView } from '../../store/view.ts'

export function copyWalkthroughLink(): void {
  reserveCopy()
  openDialog('walkthrough-link')
}

export function CopyLink() {
  const { copy } = useTexts().share
  // An exercise's link holds a student's result, which has no position.
  if (useView(({ practice }) => practice !== null)) return null
  return (
    <Button variant="plain" className="rail-link" aria-haspopup="dialog" onClick={copyWalkthroughLink}>
      {copy}
    </Button>
  )
}
