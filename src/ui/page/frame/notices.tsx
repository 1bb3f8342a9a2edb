// The notice bar, which shows messages about invalid input and the session. Screen readers announce them, and
// the user can dismiss those that aren't blocking.

import './notices.css'
import { Button } from '../../design/controls/button.tsx'
import { TextWithCode } from '../../design/sentence.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { dismiss, useNotices } from '../../store/notices.ts'
import { SourceLabel } from '../source/source-label.tsx'

/** @param showsSource false if the page shows the `SourceLabel` elsewhere */
export function Notices({ showsSource = true }: { readonly showsSource?: boolean }) {
  const { app } = useTexts()
  const notices = useNotices((state) => state.notices)
  return (
    <div className="notices">
      {showsSource ? <SourceLabel /> : null}
      <div role="alert">
        {notices.map(({ id, text, severity, actions = [], onClose }) => (
          <p key={id} data-severity={severity}>
            <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
              <path d="M8 1.5 15 14H1Z" />
              <path d="M8 6v4M8 12v.2" />
            </svg>
            <span>
              <TextWithCode text={text} />
            </span>
            {actions.map(({ label, run }) => (
              <Button key={label} size="small" onClick={run}>
                {label}
              </Button>
            ))}
            {severity === 'blocking' ? null : (
              <Button
                size="small"
                onClick={() => {
                  dismiss(id)
                  onClose?.()
                }}
              >
                {app.dismiss}
              </Button>
            )}
          </p>
        ))}
      </div>
    </div>
  )
}
