// Defines the table columns and defaults of the less common built-in kinds, which are listed in
// `kinds/extra-kinds.ts` and validated in `validation/`. Models their strategies under kubernetes/pkg/apis,
// and pkg/printers/internalversion.

import { asJson, semanticEqual, shallowMerge } from '../../../simulator/json.ts'
import { isIPv4, isIPv6 } from '../../api/formats/ip-formats.ts'
import type { Endpoints, KubeObject } from '../../api/objects.ts'
import { asApiObject } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { FieldPath } from '../../api/schema/field-errors.ts'
import type { CSIDriver, VolumeAttachment } from '../../api/volumes/disks.ts'
import type { KindNames } from '../kinds/extra-kinds.ts'
import { EXTRA_KINDS } from '../kinds/extra-kinds.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  formatLabelsCell,
  integerColumn,
  NAME_COLUMN,
  orNone,
  textColumn,
} from '../kinds/shared/columns.ts'
import { defaultPodTemplate } from '../pod-spec/index.ts'
import { validatePodTemplate } from '../pod-spec/validation.ts'
import { templateWarnings } from '../pod-spec/warnings.ts'
import type { RuleEngine } from '../rule-engine.ts'
import { fillDefaults, withField } from '../strategy/defaulting.ts'
import type { KindConfig, KindDefinition } from '../strategy/kind-definition.ts'
import { bumpGeneration, defineKind, withMeta } from '../strategy/kind-definition.ts'
import { ENDPOINTS_CONFIG } from './endpoints.ts'
import type {
  CSINode,
  CSIStorageCapacity,
  FlowSchema,
  IPAddress,
  PodTemplate,
  PriorityLevelConfiguration,
  RuntimeClass,
  ServiceCIDR,
  VolumeAttributesClass,
} from './types.ts'

const namesOf = (kind: string): KindNames => {
  const names = EXTRA_KINDS.find((entry) => entry.kind === kind)
  if (names === undefined) throw new Error(`no names for the kind ${kind}`)
  return names
}

type ExtraKindConfig<T extends KubeObject> = Omit<KindConfig<T>, 'subresources' | 'shortNames'>

function define<T extends KubeObject>(kind: T['kind'], config: ExtraKindConfig<T>): KindDefinition {
  const { ref, shortNames, subresources } = namesOf(kind)
  return defineKind<T>(
    ref as ResourceRef<T>,
    {
      ...config,
      shortNames,
      subresources,
    } as KindConfig<T>,
  )
}

/**
 * The strategy for kinds whose status is written only through the status subresource, and whose `generation`
 * tracks spec changes.
 */
const STATUS_STRATEGY = {
  prepareForCreate: <T extends KubeObject>(object: T): T =>
    withMeta(shallowMerge(object, { status: {} }), { generation: 1 }),
  prepareForUpdate<T extends KubeObject>(object: T, old: T): T {
    const { status } = asJson(old)
    const withOldStatus =
      status === undefined ? omitField(object, 'status') : shallowMerge(object, { status })
    return bumpGeneration(withOldStatus, old, !semanticEqual(asJson(withOldStatus).spec, asJson(old).spec))
  },
  prepareForStatusUpdate: <T extends KubeObject>(object: T, old: T): T =>
    shallowMerge(old, { status: asJson(object).status }),
}

function omitField<T extends KubeObject>(object: T, name: string): T {
  const { [name]: _, ...rest } = asJson(object)
  return asApiObject<T>(rest)
}

const DEFAULT_LIFECYCLE_MODES = Object.freeze(['Persistent'] as const)
/** Delegates validation to `RuleEngine`, a module that is loaded on demand. */
const LAZY_RULE_VALIDATION = {
  validateByRules: (rules: RuleEngine, object: KubeObject, old?: KubeObject) =>
    rules.validateExtraKind(object, old),
}

const DEFINITIONS: readonly KindDefinition[] = [
  define<Endpoints>('Endpoints', ENDPOINTS_CONFIG),
  define<PodTemplate>('PodTemplate', {
    columns: [NAME_COLUMN, textColumn('Containers'), textColumn('Images'), textColumn('Pod Labels')],
    applyDefaults: (object) => withField(object, 'template', defaultPodTemplate(object.template)),
    prepareForCreate: (object) => withMeta(object, { generation: 1 }),
    prepareForUpdate: (object, old) =>
      bumpGeneration(object, old, !semanticEqual(object.template, old.template)),
    validate: ({ template }) => validatePodTemplate(template, FieldPath.root('template')),
    validateUpdate: ({ template }) => validatePodTemplate(template, FieldPath.root('template')),
    warnings: (object, old) => templateWarnings(object, old, object.template, FieldPath.root('template')),
    row: ({ metadata, template }) => [
      metadata.name,
      containerNames(template),
      containerImages(template),
      formatLabelsCell(template.metadata?.labels),
    ],
  }),
  define<RuntimeClass>('RuntimeClass', {
    ...LAZY_RULE_VALIDATION,
    columns: [NAME_COLUMN, textColumn('Handler'), AGE_COLUMN],
    row: (object, now) => [object.metadata.name, object.handler, ageOf(object, now)],
  }),
  define<CSIDriver>('CSIDriver', {
    ...LAZY_RULE_VALIDATION,
    columns: [
      NAME_COLUMN,
      textColumn('AttachRequired'),
      textColumn('PodInfoOnMount'),
      textColumn('StorageCapacity'),
      textColumn('TokenRequests'),
      textColumn('RequiresRepublish'),
      textColumn('Modes'),
      AGE_COLUMN,
    ],
    applyDefaults: (object) =>
      withField(
        object,
        'spec',
        fillDefaults(object.spec ?? {}, {
          attachRequired: true,
          podInfoOnMount: false,
          requiresRepublish: false,
          seLinuxMount: false,
          storageCapacity: false,
          fsGroupPolicy: 'ReadWriteOnceWithFSType',
          volumeLifecycleModes: DEFAULT_LIFECYCLE_MODES,
        }),
      ),
    row: (object, now) => {
      const { spec } = object
      const audiences = (spec.tokenRequests ?? []).map(({ audience }) => audience).join(',')
      return [
        object.metadata.name,
        String(spec.attachRequired),
        String(spec.podInfoOnMount),
        String(spec.storageCapacity),
        audiences === '' ? '<unset>' : audiences,
        String(spec.requiresRepublish),
        orNone((spec.volumeLifecycleModes ?? []).join(',')),
        ageOf(object, now),
      ]
    },
  }),
  define<CSINode>('CSINode', {
    ...LAZY_RULE_VALIDATION,
    columns: [NAME_COLUMN, integerColumn('Drivers'), AGE_COLUMN],
    applyDefaults: (object) =>
      withField(object, 'spec', fillDefaults(object.spec ?? { drivers: [] }, { drivers: [] })),
    row: (object, now) => [object.metadata.name, object.spec.drivers.length, ageOf(object, now)],
  }),
  define<CSIStorageCapacity>('CSIStorageCapacity', {
    ...LAZY_RULE_VALIDATION,
    columns: [NAME_COLUMN, textColumn('StorageClass'), textColumn('Capacity')],
    row: ({ metadata, storageClassName, capacity }) => [
      metadata.name,
      storageClassName,
      capacity === undefined ? '<unset>' : String(capacity),
    ],
  }),
  define<VolumeAttachment>('VolumeAttachment', {
    ...LAZY_RULE_VALIDATION,
    columns: [
      NAME_COLUMN,
      textColumn('Attacher'),
      textColumn('PV'),
      textColumn('Node'),
      textColumn('Attached'),
      AGE_COLUMN,
    ],
    prepareForCreate: (object) => shallowMerge(object, { status: { attached: false } }),
    prepareForUpdate: (object, old) =>
      old.status === undefined ? object : shallowMerge(object, { status: old.status }),
    prepareForStatusUpdate: (object, old) =>
      object.status === undefined ? old : shallowMerge(old, { status: object.status }),
    row: (object, now) => [
      object.metadata.name,
      object.spec.attacher,
      orNone(object.spec.source.persistentVolumeName),
      object.spec.nodeName,
      String(object.status?.attached ?? false),
      ageOf(object, now),
    ],
  }),
  define<VolumeAttributesClass>('VolumeAttributesClass', {
    ...LAZY_RULE_VALIDATION,
    columns: [NAME_COLUMN, textColumn('DriverName'), AGE_COLUMN],
    row: (object, now) => [object.metadata.name, object.driverName, ageOf(object, now)],
  }),
  define<FlowSchema>('FlowSchema', {
    ...LAZY_RULE_VALIDATION,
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
  }),
  define<PriorityLevelConfiguration>('PriorityLevelConfiguration', {
    ...LAZY_RULE_VALIDATION,
    ...STATUS_STRATEGY,
    columns: [
      NAME_COLUMN,
      textColumn('Type'),
      textColumn('NominalConcurrencyShares'),
      textColumn('Queues'),
      textColumn('HandSize'),
      textColumn('QueueLengthLimit'),
      AGE_COLUMN,
    ],
    applyDefaults: (object) => {
      const { limited } = object.spec ?? {}
      if (limited === undefined) return object
      const { limitResponse: response } = limited
      const { queues, handSize, queueLengthLimit } = response?.queuing ?? {}
      const queuing = {
        queues: queues || 64,
        handSize: handSize || 8,
        queueLengthLimit: queueLengthLimit || 50,
      }
      const defaultedResponse = response?.queuing && { ...response, queuing }
      const defaultedLimits = fillDefaults(withField(limited, 'limitResponse', defaultedResponse), {
        nominalConcurrencyShares: 30,
        lendablePercent: 0,
      })
      return withField(object, 'spec', withField(object.spec, 'limited', defaultedLimits))
    },
    row: (object, now) => {
      const { type, limited, exempt } = object.spec
      const queuing = limited?.limitResponse?.queuing
      const cell = (value: number | undefined): string => (value === undefined ? '<none>' : String(value))
      return [
        object.metadata.name,
        type,
        cell((limited ?? exempt)?.nominalConcurrencyShares),
        cell(queuing?.queues),
        cell(queuing?.handSize),
        cell(queuing?.queueLengthLimit),
        ageOf(object, now),
      ]
    },
  }),
  define<IPAddress>('IPAddress', {
    ...LAZY_RULE_VALIDATION,
    nameRule: (name) =>
      isIPv4(name) || isIPv6(name) ? [] : [`ParseAddr(${JSON.stringify(name)}): unable to parse IP`],
    columns: [NAME_COLUMN, textColumn('ParentRef'), AGE_COLUMN],
    row: (object, now) => {
      const { group = '', resource = '', namespace = '', name = '' } = object.spec.parentRef ?? {}
      const parts = [resource + (group === '' ? '' : `.${group}`), namespace, name]
      return [object.metadata.name, parts.filter((part) => part !== '').join('/'), ageOf(object, now)]
    },
  }),
  define<ServiceCIDR>('ServiceCIDR', {
    ...LAZY_RULE_VALIDATION,
    ...STATUS_STRATEGY,
    columns: [NAME_COLUMN, textColumn('CIDRs'), AGE_COLUMN],
    row: (object, now) => [object.metadata.name, (object.spec.cidrs ?? []).join(','), ageOf(object, now)],
  }),
]

/** In the order of `EXTRA_KINDS`. */
export const EXTRA_DEFINITIONS: readonly KindDefinition[] = EXTRA_KINDS.flatMap(({ kind }) =>
  DEFINITIONS.filter((definition) => definition.kind === kind),
)
