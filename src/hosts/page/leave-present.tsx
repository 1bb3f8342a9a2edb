// The buttons of a presentation, which has no header: leave it, open the notes, share, and choose the view.

import { Button } from '../../ui/design/controls/button.tsx'
import { ViewTabs } from '../../ui/header/view-tabs.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { shortcut } from '../../ui/keyboard/keys.ts'
import { openNotes } from '../../ui/page-frame/open-notes.ts'
import { usePractice } from '../../ui/store/exercise.ts'
import { openDialog, setPresent } from '../../ui/store/mode.ts'

/** Without words, which would have to be large. Escape and a key with Alt do the same. */
export function LeavePresent() {
  const canChooseView = usePractice() === null
  const texts = useTexts()
  return (
    <div className="leave-present">
      <Button
        shape="square"
        aria-label={texts.app.endPresent}
        title={texts.app.endPresent}
        onClick={() => setPresent(false)}
      >
        <svg viewBox="0 0 16 16" width="18" height="18" aria-hidden="true">
          <path d="M3 3 13 13M13 3 3 13" />
        </svg>
      </Button>
      <Button
        shape="square"
        aria-label={texts.notes.open}
        aria-keyshortcuts={shortcut('notes')}
        title={`${texts.notes.open} (${shortcut('notes')})`}
        onClick={openNotes}
      >
        <svg viewBox="0 0 16 16" width="18" height="18" aria-hidden="true">
          <path d="M3 2h10v12H3ZM5.5 5.5h5M5.5 8h5M5.5 10.5h3" />
        </svg>
      </Button>
      <Button
        shape="square"
        aria-label={texts.app.share}
        title={texts.app.share}
        onClick={() => openDialog('share')}
      >
        <svg viewBox="0 0 16 16" width="18" height="18" aria-hidden="true">
          <path d="M8 10V2M5 4.5 8 1.8 11 4.5M4 7.5H3V14h10V7.5h-1" />
        </svg>
      </Button>
      {canChooseView ? <ViewTabs /> : null}
    </div>
  )
}
