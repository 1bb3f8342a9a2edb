// The type of ControllerRevisions.

import type { Json } from '../../../../simulator/json.ts'
import type { StoredObject } from '../../../api/objects.ts'

export interface ControllerRevision extends StoredObject<'apps/v1', 'ControllerRevision'> {
  /** The patch that restores the owner's template to this revision. */
  readonly data: Json
  readonly revision: number
}
