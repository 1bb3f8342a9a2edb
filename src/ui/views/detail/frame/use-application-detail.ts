// Provides the data of a detail view that draws API objects.

import { useEffect } from 'react'
import type { ApplicationDetail } from '../../../../session/protocol/application-details.ts'
import { request } from '../../../store/backend.ts'
import { useView } from '../../../store/view.ts'

type DetailOf<Name> = Extract<ApplicationDetail, { readonly view: Name }>

/** Returns null until the backend has sent the data for this view. */
export function useApplicationDetail<Name extends ApplicationDetail['view']>(
  name: Name,
): DetailOf<Name> | null {
  // The data is part of the Application view, which the backend sends only after `showGrid`.
  useEffect(() => request('showGrid'), [])
  const detail = useView(({ application }) => application?.detail)
  return detail?.view === name ? (detail as DetailOf<Name>) : null
}
