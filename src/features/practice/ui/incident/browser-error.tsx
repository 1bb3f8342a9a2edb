// Says how an incident's requests fail, in the alert and in the shop illustration.

import { useState } from 'react'
import { getRecentRequests } from '../../../../ui/drawing/service-requests/recent-requests.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { useView } from '../../../../ui/store/view.ts'

/** Chrome's error codes for rejected certificates. */
const CERTIFICATE_ERRORS: ReadonlyMap<string, string> = new Map([
  ['self-signed', 'ERR_CERT_AUTHORITY_INVALID'],
  ['unknown-authority', 'ERR_CERT_AUTHORITY_INVALID'],
  ['expired', 'ERR_CERT_DATE_INVALID'],
  ['not-yet-valid', 'ERR_CERT_DATE_INVALID'],
  ['other-name', 'ERR_CERT_COMMON_NAME_INVALID'],
])

/** The error that a client's browser shows for a lost request. */
export function BrowserError({ service }: { readonly service: string }) {
  const { browserError } = useTexts(practiceTexts).incident
  const recentFailure = useView(
    (view) => getRecentRequests(view, service).findLast(({ end }) => end?.ok === false)?.end?.outcome ?? '',
  )
  // If only some requests fail, all recent ones may have succeeded. Keep the error so that it doesn't flicker.
  const [failure, setFailure] = useState(recentFailure)
  if (recentFailure !== '' && recentFailure !== failure) setFailure(recentFailure)
  if (failure === '') return null
  const isHttpStatus = /^\d+$/.test(failure)
  if (isHttpStatus) return <q>{browserError.error(failure)}</q>
  const code = CERTIFICATE_ERRORS.get(failure)
  if (code !== undefined) return <q>{browserError.notPrivate(code)}</q>
  return <q>{failure === 'refused' ? browserError.refused : browserError.late}</q>
}
