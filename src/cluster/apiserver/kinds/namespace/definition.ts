// Namespace. Models kubernetes/pkg/registry/core/namespace. A deleted Namespace remains until its finalizers
// are removed.

import { isDNS1123Label } from '../../../api/formats/name-formats.ts'
import { NAMESPACES } from '../../../api/resources.ts'
import { withField } from '../../strategy/defaulting.ts'
import { defineKind, maskTrailingHyphen } from '../../strategy/kind-definition.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { namespaceValidation } from './validation.ts'

/** The entry in `spec.finalizers` that the namespace controller removes once the namespace is empty. */
const NAMESPACE_FINALIZER = 'kubernetes'

const NAME_LABEL = 'kubernetes.io/metadata.name'

export const namespaceKind = defineKind(NAMESPACES, {
  shortNames: ['ns'],
  subresources: ['status', 'finalize'],
  nameRule: (name, isPrefix) => isDNS1123Label(maskTrailingHyphen(name, isPrefix)),
  selectableFields: { 'status.phase': (namespace) => namespace.status.phase ?? '' },
  columns: [NAME_COLUMN, textColumn('Status'), AGE_COLUMN],
  applyDefaults: (namespace) => {
    const { metadata, spec = {} } = namespace
    const { name, labels = {} } = metadata
    // The label is always set to the name, overriding any value in the request.
    const labeledMetadata = isBlank(name)
      ? metadata
      : withField(metadata, 'labels', withField(labels, NAME_LABEL, name))
    return withField(withField(namespace, 'metadata', labeledMetadata), 'spec', spec)
  },
  prepareForCreate: (namespace) => {
    const finalizers = namespace.spec.finalizers ?? []
    const allFinalizers = finalizers.includes(NAMESPACE_FINALIZER)
      ? finalizers
      : [...finalizers, NAMESPACE_FINALIZER]
    return {
      ...namespace,
      spec: { ...namespace.spec, finalizers: allFinalizers },
      status: { phase: 'Active' },
    }
  },
  prepareForUpdate: (namespace, old) => ({ ...namespace, spec: old.spec, status: old.status }),
  prepareForStatusUpdate: (namespace, old) => ({
    ...namespace,
    spec: old.spec,
    status: namespace.status ?? {},
  }),
  ...namespaceValidation,
  row: (namespace, now) => [namespace.metadata.name, namespace.status.phase ?? '', ageOf(namespace, now)],
})
