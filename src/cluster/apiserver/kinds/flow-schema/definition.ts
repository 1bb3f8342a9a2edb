// FlowSchema. Models kubernetes/pkg/registry/flowcontrol/flowschema and its printer.

import type * as flowcontrolV1 from 'kubernetes-types/flowcontrol/v1'
import { shallowMerge } from '../../../../simulator/json.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'
import { STATUS_STRATEGY } from '../shared/status-strategy.ts'

export interface FlowSchema
  extends StoredObject<'flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', ObjectMeta> {
  readonly spec: Immutable<flowcontrolV1.FlowSchemaSpec>
  readonly status?: Immutable<flowcontrolV1.FlowSchemaStatus>
}

const FLOW_SCHEMAS = resourceRef<FlowSchema>(
  'flowcontrol.apiserver.k8s.io',
  'flowschemas',
  'FlowSchema',
  false,
)

export const flowSchemaKind = defineKind(FLOW_SCHEMAS, {
  subresources: ['status'],
  hasLazyValidation: true,
  ...STATUS_STRATEGY,
  columns: [
    NAME_COLUMN,
    textColumn('PriorityLevel'),
    integerColumn('MatchingPrecedence'),
    textColumn('DistinguisherMethod'),
    AGE_COLUMN,
    textColumn('MissingPL'),
  ],
  applyDefaults: (object) =>
    shallowMerge(object, {
      spec: { ...object.spec, matchingPrecedence: object.spec?.matchingPrecedence || 1_000 },
    }),
  row: (object, now) => [
    object.metadata.name,
    object.spec.priorityLevelConfiguration.name,
    object.spec.matchingPrecedence ?? 0,
    orNone(object.spec.distinguisherMethod?.type),
    ageOf(object, now),
    object.status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
  ],
})
