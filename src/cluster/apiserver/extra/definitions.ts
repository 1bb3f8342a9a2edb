// The definitions of the kinds in `kinds/further-kinds.ts`: their columns, defaults and rules. Models their strategies and validation
// below kubernetes/pkg/apis, and pkg/printers/internalversion.
import type * as flowcontrolV1 from 'kubernetes-types/flowcontrol/v1'
import type * as nodeV1 from 'kubernetes-types/node/v1'
import type * as storageV1 from 'kubernetes-types/storage/v1'
import { asJson, extended, semanticEqual } from '../../../linux/encodings/json.ts'
import { isDNS1123Label } from '../../api/formats/name-formats.ts'
import type {
  Endpoints,
  Immutable,
  KubeObject,
  NamespacedMeta,
  ObjectMeta,
  PodTemplateSpec,
  Stored,
} from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { FieldPath, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import type { KindNames } from '../kinds/extra-kinds.ts'
import { EXTRA_KINDS } from '../kinds/extra-kinds.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  integer,
  labelsText,
  NAME_COLUMN,
  orNone,
  text,
} from '../kinds/shared/columns.ts'
import type { KindDefinition, KindSource } from '../kinds/shared/kind-definition.ts'
import { bumpGeneration, defineKind, SPEC, withMeta } from '../kinds/shared/kind-definition.ts'
import { immutableField, isBlank } from '../kinds/shared/object-meta.ts'
import { change, fill } from '../pod-spec/fill.ts'
import { defaultPodTemplate } from '../pod-spec/index.ts'
import { validatePodTemplate } from '../pod-spec/validation.ts'
import { ENDPOINTS_SOURCE } from './endpoints.ts'

type Model<T> = Immutable<Omit<T, 'apiVersion' | 'kind' | 'metadata'>>

interface PodTemplate extends Stored<'v1', 'PodTemplate', NamespacedMeta> {
  readonly template: PodTemplateSpec
}
export interface RuntimeClass
  extends Stored<'node.k8s.io/v1', 'RuntimeClass', ObjectMeta>,
    Model<nodeV1.RuntimeClass> {}
interface CSIDriver
  extends Stored<'storage.k8s.io/v1', 'CSIDriver', ObjectMeta>,
    Model<storageV1.CSIDriver> {}
interface CSINode extends Stored<'storage.k8s.io/v1', 'CSINode', ObjectMeta>, Model<storageV1.CSINode> {}
interface CSIStorageCapacity
  extends Stored<'storage.k8s.io/v1', 'CSIStorageCapacity', NamespacedMeta>,
    Model<storageV1.CSIStorageCapacity> {}
interface VolumeAttachment
  extends Stored<'storage.k8s.io/v1', 'VolumeAttachment', ObjectMeta>,
    Model<storageV1.VolumeAttachment> {}
interface VolumeAttributesClass extends Stored<'storage.k8s.io/v1', 'VolumeAttributesClass', ObjectMeta> {
  readonly driverName: string
  readonly parameters?: Readonly<Record<string, string>>
}
interface FlowSchema extends Stored<'flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', ObjectMeta> {
  readonly spec: Immutable<flowcontrolV1.FlowSchemaSpec>
  readonly status?: Immutable<flowcontrolV1.FlowSchemaStatus>
}
interface PriorityLevelConfiguration
  extends Stored<'flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', ObjectMeta> {
  readonly spec: Immutable<flowcontrolV1.PriorityLevelConfigurationSpec>
  readonly status?: Immutable<flowcontrolV1.PriorityLevelConfigurationStatus>
}
interface IPAddress extends Stored<'networking.k8s.io/v1', 'IPAddress', ObjectMeta> {
  readonly spec: {
    readonly parentRef?: {
      readonly group?: string
      readonly resource?: string
      readonly namespace?: string
      readonly name?: string
    }
  }
}
interface ServiceCIDR extends Stored<'networking.k8s.io/v1', 'ServiceCIDR', ObjectMeta> {
  readonly spec: { readonly cidrs?: readonly string[] }
  readonly status?: { readonly conditions?: readonly object[] }
}

const namesOf = (kind: string): KindNames => {
  const names = EXTRA_KINDS.find((one) => one.kind === kind)
  if (names === undefined) throw new Error(`no names for the kind ${kind}`)
  return names
}

type Source<T extends KubeObject> = Omit<KindSource<T>, 'subresources' | 'shortNames'>

function define<T extends KubeObject>(kind: T['kind'], source: Source<T>): KindDefinition {
  const { ref, shortNames, subresources } = namesOf(kind)
  return defineKind<T>(
    ref as object as ResourceRef<T>,
    {
      ...source,
      shortNames,
      subresources,
    } as KindSource<T>,
  ) as object as KindDefinition
}

/** Kinds whose status only their own controllers write, and whose `generation` counts changes of their specification. */
const WITH_STATUS = {
  prepareForCreate: <T extends KubeObject>(given: T): T =>
    withMeta(without(given, 'status'), { generation: 1 }),
  prepareForUpdate<T extends KubeObject>(given: T, old: T): T {
    const { status } = asJson(old)
    const kept =
      status === undefined ? without(given, 'status') : extended(given, { status } as object as Partial<T>)
    return bumpGeneration(kept, old, !semanticEqual(asJson(kept).spec, asJson(old).spec))
  },
  prepareForStatusUpdate: <T extends KubeObject>(given: T, old: T): T =>
    extended(old, { status: asJson(given).status } as object as Partial<T>),
}

function without<T extends KubeObject>(given: T, name: string): T {
  const { [name]: _, ...rest } = asJson(given)
  return rest as object as T
}

const PERSISTENT = Object.freeze(['Persistent'] as const)
const HANDLER = FieldPath.root('handler')
const PRECEDENCE = SPEC.child('matchingPrecedence')

const DEFINITIONS: readonly KindDefinition[] = [
  define<Endpoints>('Endpoints', ENDPOINTS_SOURCE),
  define<PodTemplate>('PodTemplate', {
    columns: [NAME_COLUMN, text('Containers'), text('Images'), text('Pod Labels')],
    applyDefaults: (given) => change(given, 'template', defaultPodTemplate(given.template)),
    prepareForCreate: (given) => withMeta(given, { generation: 1 }),
    prepareForUpdate: (given, old) =>
      bumpGeneration(given, old, !semanticEqual(given.template, old.template)),
    validate: ({ template }) => validatePodTemplate(template, FieldPath.root('template')),
    validateUpdate: ({ template }) => validatePodTemplate(template, FieldPath.root('template')),
    row: ({ metadata, template }) => [
      metadata.name,
      containerNames(template),
      containerImages(template),
      labelsText(template.metadata?.labels),
    ],
  }),
  define<RuntimeClass>('RuntimeClass', {
    columns: [NAME_COLUMN, text('Handler'), AGE_COLUMN],
    validate: ({ handler = '' }) =>
      isDNS1123Label(handler).map((problem) => invalid(HANDLER, handler, problem)),
    validateUpdate: (given, old) => immutableField(given.handler, old.handler, HANDLER),
    row: (given, now) => [given.metadata.name, given.handler, ageOf(given, now)],
  }),
  define<CSIDriver>('CSIDriver', {
    columns: [
      NAME_COLUMN,
      text('AttachRequired'),
      text('PodInfoOnMount'),
      text('StorageCapacity'),
      text('TokenRequests'),
      text('RequiresRepublish'),
      text('Modes'),
      AGE_COLUMN,
    ],
    applyDefaults: (given) =>
      change(
        given,
        'spec',
        fill(given.spec ?? {}, {
          attachRequired: true,
          podInfoOnMount: false,
          requiresRepublish: false,
          seLinuxMount: false,
          storageCapacity: false,
          fsGroupPolicy: 'ReadWriteOnceWithFSType',
          volumeLifecycleModes: PERSISTENT,
        }),
      ),
    validate: ({ spec: { volumeLifecycleModes = [] } }) =>
      volumeLifecycleModes.flatMap((mode, index) =>
        MODES.includes(mode)
          ? []
          : [notSupported(SPEC.child('volumeLifecycleModes').index(index), mode, MODES)],
      ),
    row: (given, now) => {
      const { spec } = given
      const tokens = (spec.tokenRequests ?? []).map(({ audience }) => audience).join(',')
      return [
        given.metadata.name,
        String(spec.attachRequired),
        String(spec.podInfoOnMount),
        String(spec.storageCapacity),
        tokens === '' ? '<unset>' : tokens,
        String(spec.requiresRepublish),
        orNone((spec.volumeLifecycleModes ?? []).join(',')),
        ageOf(given, now),
      ]
    },
  }),
  define<CSINode>('CSINode', {
    columns: [NAME_COLUMN, integer('Drivers'), AGE_COLUMN],
    applyDefaults: (given) => change(given, 'spec', fill(given.spec ?? { drivers: [] }, { drivers: [] })),
    row: (given, now) => [given.metadata.name, given.spec.drivers.length, ageOf(given, now)],
  }),
  define<CSIStorageCapacity>('CSIStorageCapacity', {
    columns: [NAME_COLUMN, text('StorageClass'), text('Capacity')],
    validate: ({ storageClassName }) =>
      isBlank(storageClassName) ? [required(FieldPath.root('storageClassName'))] : [],
    row: ({ metadata, storageClassName, capacity }) => [
      metadata.name,
      storageClassName,
      capacity === undefined ? '<unset>' : String(capacity),
    ],
  }),
  define<VolumeAttachment>('VolumeAttachment', {
    columns: [NAME_COLUMN, text('Attacher'), text('PV'), text('Node'), text('Attached'), AGE_COLUMN],
    prepareForCreate: (given) => extended(given, { status: { attached: false } }),
    prepareForUpdate: (given, old) =>
      old.status === undefined ? given : extended(given, { status: old.status }),
    prepareForStatusUpdate: (given, old) =>
      given.status === undefined ? old : extended(old, { status: given.status }),
    validate: ({ spec }) => [
      ...(isBlank(spec?.attacher) ? [required(SPEC.child('attacher'))] : []),
      ...(isBlank(spec?.nodeName) ? [required(SPEC.child('nodeName'))] : []),
      ...(spec?.source === undefined
        ? [
            required(
              SPEC.child('source'),
              'must specify exactly one of inlineVolumeSpec and persistentVolumeName',
            ),
          ]
        : []),
    ],
    validateUpdate: (given, old) => immutableField(given.spec, old.spec, SPEC),
    row: (given, now) => [
      given.metadata.name,
      given.spec.attacher,
      orNone(given.spec.source.persistentVolumeName),
      given.spec.nodeName,
      String(given.status?.attached ?? false),
      ageOf(given, now),
    ],
  }),
  define<VolumeAttributesClass>('VolumeAttributesClass', {
    columns: [NAME_COLUMN, text('DriverName'), AGE_COLUMN],
    validate: ({ driverName }) => (isBlank(driverName) ? [required(FieldPath.root('driverName'))] : []),
    validateUpdate: (given, old) => [
      ...immutableField(given.driverName, old.driverName, FieldPath.root('driverName')),
      ...immutableField(given.parameters, old.parameters, FieldPath.root('parameters')),
    ],
    row: (given, now) => [given.metadata.name, given.driverName, ageOf(given, now)],
  }),
  define<FlowSchema>('FlowSchema', {
    ...WITH_STATUS,
    columns: [
      NAME_COLUMN,
      text('PriorityLevel'),
      integer('MatchingPrecedence'),
      text('DistinguisherMethod'),
      AGE_COLUMN,
      text('MissingPL'),
    ],
    applyDefaults: (given) =>
      change(given, 'spec', fill(given.spec ?? {}, { matchingPrecedence: 1_000 }) as FlowSchema['spec']),
    validate: flowErrors,
    validateUpdate: flowErrors,
    row: (given, now) => [
      given.metadata.name,
      given.spec.priorityLevelConfiguration.name,
      given.spec.matchingPrecedence ?? 0,
      orNone(given.spec.distinguisherMethod?.type),
      ageOf(given, now),
      given.status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ],
  }),
  define<PriorityLevelConfiguration>('PriorityLevelConfiguration', {
    ...WITH_STATUS,
    columns: [
      NAME_COLUMN,
      text('Type'),
      text('NominalConcurrencyShares'),
      text('Queues'),
      text('HandSize'),
      text('QueueLengthLimit'),
      AGE_COLUMN,
    ],
    applyDefaults: (given) => {
      const { limited } = given.spec ?? {}
      if (limited === undefined) return given
      const complete = fill(limited, { nominalConcurrencyShares: 30, lendablePercent: 0 })
      return change(given, 'spec', change(given.spec, 'limited', complete))
    },
    validate: levelErrors,
    validateUpdate: levelErrors,
    row: (given, now) => {
      const { type, limited, exempt } = given.spec
      const queuing = limited?.limitResponse?.queuing
      const cell = (value: number | undefined): string => (value === undefined ? '<none>' : String(value))
      return [
        given.metadata.name,
        type,
        cell((limited ?? exempt)?.nominalConcurrencyShares),
        cell(queuing?.queues),
        cell(queuing?.handSize),
        cell(queuing?.queueLengthLimit),
        ageOf(given, now),
      ]
    },
  }),
  define<IPAddress>('IPAddress', {
    columns: [NAME_COLUMN, text('ParentRef'), AGE_COLUMN],
    validate: ({ spec }) => (spec?.parentRef === undefined ? [required(SPEC.child('parentRef'))] : []),
    validateUpdate: (given, old) => immutableField(given.spec, old.spec, SPEC),
    row: (given, now) => {
      const { group = '', resource = '', namespace = '', name = '' } = given.spec.parentRef ?? {}
      const parts = [resource + (group === '' ? '' : `.${group}`), namespace, name]
      return [given.metadata.name, parts.filter((part) => part !== '').join('/'), ageOf(given, now)]
    },
  }),
  define<ServiceCIDR>('ServiceCIDR', {
    ...WITH_STATUS,
    columns: [NAME_COLUMN, text('CIDRs'), AGE_COLUMN],
    validate: ({ spec }) =>
      (spec?.cidrs ?? []).length === 0 ? [required(SPEC.child('cidrs'), 'at least one CIDR required')] : [],
    validateUpdate: (given, old) => immutableField(given.spec.cidrs, old.spec.cidrs, SPEC.child('cidrs')),
    row: (given, now) => [given.metadata.name, (given.spec.cidrs ?? []).join(','), ageOf(given, now)],
  }),
]

const MODES: readonly string[] = ['Ephemeral', 'Persistent']
const LEVEL_TYPES = ['Exempt', 'Limited']

function flowErrors({ spec }: FlowSchema): FieldError[] {
  const { matchingPrecedence = 0, priorityLevelConfiguration } = spec
  const errors: FieldError[] = []
  if (matchingPrecedence <= 0)
    errors.push(invalid(PRECEDENCE, matchingPrecedence, 'must be a positive value'))
  if (matchingPrecedence > 10_000)
    errors.push(invalid(PRECEDENCE, matchingPrecedence, 'must not be greater than 10000'))
  if (isBlank(priorityLevelConfiguration?.name))
    errors.push(
      required(SPEC.child('priorityLevelConfiguration').child('name'), 'must reference a priority level'),
    )
  return errors
}

function levelErrors({ spec }: PriorityLevelConfiguration): FieldError[] {
  const { type = '', limited } = spec ?? {}
  if (!LEVEL_TYPES.includes(type)) return [notSupported(SPEC.child('type'), type, LEVEL_TYPES)]
  return type === 'Limited' && limited === undefined
    ? [required(SPEC.child('limited'), 'must not be empty when type is Limited')]
    : []
}

/** In the order of `EXTRA_KINDS`. */
export const EXTRA_DEFINITIONS: readonly KindDefinition[] = EXTRA_KINDS.flatMap(({ kind }) =>
  DEFINITIONS.filter((definition) => definition.kind === kind),
)
