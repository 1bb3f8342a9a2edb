// ControllerRevision is a snapshot of the Pod template of a DaemonSet or StatefulSet. Models
// kubernetes/pkg/registry/apps/controllerrevision.

import type { ControllerRevision } from '../../../api/groups/apps.ts'
import { CONTROLLER_REVISIONS } from '../../../api/groups/apps.ts'
import { parseGroupVersion } from '../../../api/objects.ts'
import { getControllerOf } from '../../../api/owner-references.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { controllerRevisionValidation } from './validation.ts'

export const controllerRevisionKind = defineKind(CONTROLLER_REVISIONS, {
  columns: [NAME_COLUMN, textColumn('Controller'), integerColumn('Revision'), AGE_COLUMN],
  applyDefaults: (object) => (object.revision === undefined ? { ...object, revision: 0 } : object),
  ...controllerRevisionValidation,
  row: (object, now) => [object.metadata.name, formatController(object), object.revision, ageOf(object, now)],
})

/** Formats the controlling owner, such as `daemonset.apps/agent`. */
function formatController(object: ControllerRevision): string {
  const owner = getControllerOf(object)
  if (owner === undefined) return '<none>'
  const { group } = parseGroupVersion(owner.apiVersion)
  return `${owner.kind.toLowerCase()}${group === '' ? '' : `.${group}`}/${owner.name}`
}
