// Defines everything that the apiserver needs to serve a kind. Each kind is defined in `kinds/` and
// registered in `kinds/index.ts`. Models upstream's REST strategy, defaulting, validation and printer for a
// resource.

import type { JsonObject } from '../../../simulator/json.ts'
import { shallowMerge } from '../../../simulator/json.ts'
import { isDNS1123Subdomain } from '../../api/formats/name-formats.ts'
import type { KubeObject, ObjectMeta } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { FieldPath } from '../../api/schema/field-errors.ts'
import type { User } from '../authentication/users.ts'
import type { RuleEngine } from '../rule-engine.ts'

export type Subresource =
  | 'status'
  | 'scale'
  | 'approval'
  | 'binding'
  | 'eviction'
  | 'log'
  | 'exec'
  | 'attach'
  | 'portforward'
  | 'ephemeralcontainers'
  | 'finalize'
  | 'resize'
  | 'proxy'

export interface Column {
  readonly name: string
  readonly type: 'string' | 'integer'
  readonly format?: 'name'
  /** 0 is always shown, 1 only by `-o wide`. */
  readonly priority: 0 | 1
}

export type Cell = string | number

/**
 * Returns the error messages for a name. `isPrefix` is true for a `generateName`, which can end in a hyphen.
 */
export type NameRule = (name: string, isPrefix: boolean) => readonly string[]

/** The Pod counts of a workload, as in "1 of 3 ready". */
export interface Progress {
  readonly ready: number
  readonly desired: number
  /** True if the Pods run to completion. `ready` then counts the Pods that succeeded, as in "1 of 3 done". */
  readonly runsToCompletion?: true
}

export interface DescribeDetails {
  /** Lines printed below the selector. */
  readonly selectors?: readonly string[]
  /** Lines printed above the Pod statuses. */
  readonly counts: readonly string[]
}

export interface RolloutStatus {
  /** The output of `kubectl rollout status`; empty when the rollout failed. */
  readonly line: string
  readonly done: boolean
  /** The reason why the rollout won't succeed. */
  readonly failureReason?: string
}

export interface Rollout<T extends KubeObject> {
  status(object: T): RolloutStatus
  /** The kind that stores the revision history. */
  readonly revisions: 'ReplicaSet' | 'ControllerRevision'
  /** True if the kind has `spec.paused`. */
  readonly pausable: boolean
}

export interface ScalePaths {
  readonly specReplicasPath: string
  readonly statusReplicasPath: string
  readonly labelSelectorPath: string
}

/**
 * Reads one field. The method syntax makes the parameter bivariant, so that `KindDefinition<Pod>` is
 * assignable to `KindDefinition`.
 */
type FieldReader<T> = { read(object: T): string }['read']

/**
 * The methods receive objects whose name, UID and creation time are already set, as in upstream's
 * BeforeCreate. `resourceVersion` is empty until the object is stored. Except for `prepareForCreate`, they do
 * not mutate their argument: they return it as is, or return a copy that shares all unchanged subtrees.
 */
export interface KindDefinition<T extends KubeObject = KubeObject> extends ResourceRef<KubeObject> {
  /** The reference that clients use for this resource. */
  readonly ref: ResourceRef<KubeObject>
  readonly listKind: string
  /** The Go type used for decoding, if it differs from the kind. An empty string means that there is none. */
  readonly typeName?: string
  /** The deprecation warning that is returned with every request for this kind. */
  readonly deprecationWarning?: string
  /** The OpenAPI schema of a kind without a Go type. */
  readonly schema?: object
  readonly singular: string
  readonly shortNames: readonly string[]
  /**
   * `kubectl get all` lists the category `all`. The UI's cluster diagram shows the same kinds, but draws Pods
   * separately.
   */
  readonly categories: readonly string[]
  readonly subresources: readonly Subresource[]
  readonly scale: ScalePaths | undefined
  /** Whether a PUT creates the object if it does not exist. */
  readonly allowCreateOnUpdate: boolean
  /** Whether an update without a `resourceVersion` overwrites the current object. */
  readonly allowUnconditionalUpdate: boolean
  /**
   * Whether a deletion without a propagation policy orphans the dependents. kubectl always sends a policy.
   */
  readonly orphansByDefault: boolean
  /** The fields that field selectors support, in addition to `metadata.name` and `metadata.namespace`. */
  readonly selectableFields: ReadonlyMap<string, FieldReader<T>>
  readonly columns: readonly Column[]
  /** Set for kinds that support `kubectl rollout`. */
  readonly rollout?: Rollout<T>
  /** True if a finalizer needs no domain, as in the kinds that apiextensions-apiserver serves. */
  readonly allowsUnqualifiedFinalizers?: true
  /** True if the kind's `KindValidation` is loaded on demand, and must be looked up with `getValidation`. */
  readonly hasLazyValidation?: true
  readonly nameRule: NameRule
  /** The paths of unknown fields, for kinds without a Go type. */
  unknownFields?(object: JsonObject): readonly string[]
  /** Runs after decoding, and again after a patch. `alreadyDefaulted` is the object before the patch. */
  applyDefaults(object: T, alreadyDefaulted?: T): T
  /** May mutate the object and its metadata, because both are copies that the server owns. */
  prepareForCreate(object: T): T
  /** Records the requesting user in the object, for kinds that store it. */
  setRequester?(object: T, user: User): T
  prepareForUpdate(object: T, old: T): T
  prepareForStatusUpdate(object: T, old: T): T
  validate(object: T): readonly FieldError[]
  /** Runs in addition to the metadata validation that applies to every kind. */
  validateUpdate(object: T, old: T): readonly FieldError[]
  validateStatusUpdate(object: T, old: T): readonly FieldError[]
  /**
   * Replaces `validate` and `validateUpdate` for kinds that the lazily loaded `RuleEngine` validates. `old`
   * is undefined on create.
   */
  validateByRules?(rules: RuleEngine, object: T, old?: T): readonly FieldError[]
  /** Replaces `validateStatusUpdate` for kinds that the `RuleEngine` validates. */
  validateStatusByRules?(rules: RuleEngine, object: T, old: T): readonly FieldError[]
  /** Returns warnings for the client about an accepted object. `old` is undefined on create. */
  warnings?(object: T, old?: T): readonly string[]
  /** The cells of a table row; `nowMicros` is virtual time. */
  row(object: T, nowMicros: number): readonly Cell[]
  /** Returns the ready and desired Pod counts of a workload, which the UI's cluster diagram shows. */
  progress?(object: T): Progress
  /**
   * Returns a short summary for kinds without `progress`, such as a CronJob's schedule or a claim's phase.
   */
  note?(object: T): string
  /** Returns the kind-specific lines of `kubectl describe` for a workload. A tab precedes each value. */
  details?(object: T): DescribeDetails
}

export type KindValidation<T extends KubeObject = KubeObject> = Pick<
  KindDefinition<T>,
  'validate' | 'validateUpdate' | 'validateStatusUpdate'
>

const uniformValidation = (validate: () => readonly FieldError[]): KindValidation => ({
  validate,
  validateUpdate: validate,
  validateStatusUpdate: validate,
})

export const NO_VALIDATION = uniformValidation(() => [])

/** Throws, so that a caller that bypasses `getValidation` can't accept an invalid object. */
const UNRESOLVED_VALIDATION = uniformValidation(() => {
  throw new Error('look up the validation of this kind with getValidation')
})

type OptionalFields =
  | 'listKind'
  | 'singular'
  | 'shortNames'
  | 'categories'
  | 'subresources'
  | 'scale'
  | 'selectableFields'
type OptionalRules = 'allowCreateOnUpdate' | 'allowUnconditionalUpdate' | 'orphansByDefault' | 'nameRule'
type OptionalMethods =
  | 'applyDefaults'
  | 'prepareForCreate'
  | 'prepareForUpdate'
  | 'prepareForStatusUpdate'
  | 'validate'
  | 'validateUpdate'
  | 'validateStatusUpdate'
type DefaultedKeys = OptionalFields | OptionalRules | OptionalMethods | 'ref' | keyof ResourceRef<KubeObject>

export type KindConfig<T extends KubeObject> = Omit<KindDefinition<T>, DefaultedKeys> &
  Partial<
    Pick<KindDefinition<T>, Exclude<OptionalFields, 'selectableFields'> | OptionalRules | OptionalMethods>
  > & {
    readonly selectableFields?: Readonly<Record<string, FieldReader<T>>>
  }

/** Creates a kind definition, using defaults for everything that `config` omits. */
export function defineKind<T extends KubeObject>(
  ref: ResourceRef<T>,
  config: KindConfig<NoInfer<T>>,
): KindDefinition<T> {
  const identity = (object: T): T => object
  return {
    ...ref,
    ref,
    listKind: `${ref.kind}List`,
    singular: ref.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    subresources: [],
    scale: undefined,
    allowCreateOnUpdate: false,
    allowUnconditionalUpdate: true,
    orphansByDefault: false,
    nameRule: validateSubdomainName,
    applyDefaults: identity,
    prepareForCreate: identity,
    prepareForUpdate: identity,
    prepareForStatusUpdate: identity,
    ...(config.hasLazyValidation === true ? UNRESOLVED_VALIDATION : NO_VALIDATION),
    ...config,
    selectableFields: new Map(Object.entries(config.selectableFields ?? {})),
  }
}

interface HasReplicas extends KubeObject {
  readonly spec: { readonly replicas?: number }
  readonly status?: { readonly readyReplicas?: number }
}

/** The progress of a kind whose Pods are counted by `replicas`. */
export const getReplicaProgress = ({ spec, status }: HasReplicas): Progress => ({
  ready: status?.readyReplicas ?? 0,
  desired: spec.replicas ?? 0,
})

export const METADATA = FieldPath.root('metadata')
export const SPEC = FieldPath.root('spec')
export const STATUS = FieldPath.root('status')

const validateSubdomainName: NameRule = (name, isPrefix) =>
  isDNS1123Subdomain(maskTrailingHyphen(name, isPrefix))

/**
 * If a `generateName` ends in a hyphen, replaces its last two characters with a letter, like upstream's
 * maskTrailingDash. The hyphen is valid because a suffix will be appended.
 */
export function maskTrailingHyphen(name: string, isPrefix: boolean): string {
  return isPrefix && name.length > 1 && name.endsWith('-') ? `${name.slice(0, -2)}a` : name
}

/** Sets the generation to that of `old`, incremented if `changed` is true. */
export function bumpGeneration<T extends KubeObject>(object: T, old: T, changed: boolean): T {
  const oldGeneration = old.metadata.generation ?? 0
  const generation = changed ? oldGeneration + 1 : oldGeneration
  return object.metadata.generation === generation ? object : withMeta(object, { generation })
}

export function withMeta<T extends KubeObject>(object: T, updates: Partial<ObjectMeta>): T {
  return shallowMerge(object, { metadata: shallowMerge(object.metadata, updates) })
}
