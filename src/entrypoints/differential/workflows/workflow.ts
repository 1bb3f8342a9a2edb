// Reads the workflows (scripted differential test cases) in `testdata/` and converts their steps to requests.
// A step names a verb and a target, as in `patch: deployments/web`, and its other fields form the request
// body. `resources.yaml` holds the defaults for new objects.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parse } from 'yaml'
import { applyMergePatch } from '../../../cluster/api/patches/merge-patch.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import type { RequestOptions } from '../api-client.ts'
import type { ClusterName } from '../sides.ts'

/**
 * A target has the form `RESOURCE/NAME`, optionally followed by a subresource. The name `@web` selects an
 * object with the label `app: web`. `$NS` expands to the workflow's namespace, and `$UID(TARGET)` to an
 * object's UID. In any container, `sh: SCRIPT` is shorthand for running that script in the busybox image.
 */
export interface Step {
  readonly create?: string
  /** A strategic merge patch, or a merge patch for a custom kind. */
  readonly patch?: string
  readonly delete?: string
  readonly evict?: string
  /**
   * Waits until the JSON of this object or collection matches `shows`. Use `NotFound` to match a missing
   * object.
   */
  readonly until?: string
  readonly shows?: string
  /** Adds a field of this object to the comparison. `at` gives the field path, such as `spec.taints`. */
  readonly look?: string
  readonly at?: string
  /** The name of a node. */
  readonly powerOff?: string
  readonly powerOn?: string
  /**
   * Drains a node or rolls out a Deployment, and records whether the operation got stuck and how many Pods
   * remain Pending. `drain` takes a node name, and `rollOut` a Deployment target.
   */
  readonly drain?: string
  readonly rollOut?: string
  /** Shorthand for fields of the Pod spec, in a Pod or in a workload's template. */
  readonly pod?: JsonObject
  /** Shorthand for fields of the Pod's single container. */
  readonly container?: JsonObject
}

/** Additional steps for workflows on real nodes, where timing matters. */
export interface TimedStep extends Step {
  /** The number of seconds to wait. */
  readonly wait?: number
  /**
   * Waits for a new row of `kubectl get pods -w` whose start matches this regular expression, such as
   * `web 0/1 Error 2`.
   */
  readonly see?: string
  /** With `until`: waits until the JSON no longer matches this. */
  readonly lacks?: string
  /**
   * The name of a measurement to compare. With `until`, it records the seconds since a node was last powered
   * on or off. If the name is a question, such as `does it end?`, it records 1 or 0: whether `until` or
   * `empty` finished in time, or whether `stopRequests` counted any lost requests.
   */
  readonly measure?: string
  /** The timeout of `until` or `empty`, in seconds. On a timeout, a yes/no `measure` records 0. */
  readonly within?: number
  /** Fetches logs. Takes a Pod name with an optional query string, such as `web?previous=true`. */
  readonly logs?: string
  /** The name of a node. */
  readonly stopKubelet?: string
  readonly startKubelet?: string
  /** Evicts the workflow's Pods from this node, as `kubectl drain` does. */
  readonly empty?: string
  /** Starts sending traffic to this Service. The number of lost requests is compared. */
  readonly startRequests?: string
  readonly stopRequests?: string
  /** Runs `steps` this many times, replacing `$RUN` with the iteration number. */
  readonly repeat?: number
  readonly steps?: readonly TimedStep[]
}

export interface Workflow {
  /** Also used as the name of the workflow's namespace. */
  readonly name: string
  /** True if the workflow determines Pod placement. Otherwise worker nodes are treated as interchangeable. */
  readonly placesPods?: boolean
  /** Default: `plain`. */
  readonly cluster?: ClusterName
  /**
   * True if the workflow modifies a node and so cannot run concurrently with others. `runWorkflows` restores
   * the node afterwards, but `runTimedWorkflows` does not.
   */
  readonly isAlone?: boolean
  /**
   * The number of real nodes required. Default: 1. With more nodes, Pod rows, statuses and Events are not
   * compared, because the Pods race with each other.
   */
  readonly nodes?: number
  /** On real nodes, also compares which component makes each write, and in which order. */
  readonly comparesWrites?: boolean
  readonly steps: readonly TimedStep[]
}

interface Resource {
  readonly apiVersion: string
  readonly kind: string
  readonly isClusterWide?: boolean
  readonly isCustom?: boolean
  /** The resource name in API paths, if it differs from the name used in workflows. */
  readonly plural?: string
  /** False for resources that workflows wait for but don't compare. */
  readonly isCompared?: boolean
  /** The path to the Pod's spec. */
  readonly podAt?: string
  /** The template for new objects, in which `$NAME` expands to the object's name. */
  readonly usual?: JsonObject
}

export type Resources = Readonly<Record<string, Resource>>

export interface WorkflowLibrary {
  readonly resources: Resources
  readonly workflows: readonly Workflow[]
}

export const WORKFLOWS_FOLDER = 'src/entrypoints/differential/workflows/testdata'
const RESOURCES_FILE = 'resources.yaml'
const DEFAULT_CONTAINER = { name: 'app', image: 'registry.k8s.io/pause:3.8' }

/** Returns the key for a workflow's cached results, which changes whenever the workflow does. */
export const computeCacheKey = (workflow: Workflow): string =>
  `${workflow.name}.${createHash('sha256').update(JSON.stringify(workflow)).digest('hex').slice(0, 8)}`

export const BUSYBOX = 'busybox:1.36'

const readYaml = (file: string) =>
  parse(readFileSync(join(WORKFLOWS_FOLDER, file), 'utf8'), { merge: true, maxAliasCount: -1 })

const listWorkflowFiles = (folder: string): readonly string[] =>
  readdirSync(join(WORKFLOWS_FOLDER, folder))
    .filter((file) => file.endsWith('.yaml') && file !== RESOURCES_FILE)
    .sort()

export const readResources = (): Resources => readYaml(RESOURCES_FILE)

/** Reads the control plane workflows. */
export const readLibrary = (): WorkflowLibrary => ({
  resources: readResources(),
  workflows: listWorkflowFiles('.').flatMap(readYaml),
})

/** Reads the workflows for real nodes, keyed by file name. Workflows in the same file share a cluster. */
export const readNodeLibraries = (): ReadonlyMap<string, WorkflowLibrary> =>
  new Map(
    listWorkflowFiles('nodes').map((file) => [
      basename(file, '.yaml'),
      { resources: readResources(), workflows: readYaml(join('nodes', file)) },
    ]),
  )

function expandShellShorthand(_key: string, value: Json): Json {
  if (!isJsonObject(value) || typeof value.sh !== 'string') return value
  const { sh, ...members } = value
  return { image: BUSYBOX, command: ['sh', '-c', sh], ...members }
}

function getResource(resources: Resources, target: string): Resource {
  const resource = resources[target.split(/[/?]/)[0] ?? '']
  if (resource === undefined) throw new Error(`${target}: ${RESOURCES_FILE} has no such resource`)
  return resource
}

export function buildApiPath(resources: Resources, namespace: string, target: string): string {
  const { apiVersion, isClusterWide, plural } = getResource(resources, target)
  const path = plural === undefined ? target : target.replace(/^\w+/, plural)
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`
  return isClusterWide ? `${root}/${path}` : `${root}/namespaces/${namespace}/${path}`
}

interface StepRequest extends RequestOptions {
  readonly method: string
  readonly target: string
}

export function buildStepRequest(resources: Resources, step: Step): StepRequest {
  const expandedStep: Step = JSON.parse(JSON.stringify(step), expandShellShorthand)
  const { create, patch, delete: deleteTarget, evict, pod, container, ...members } = expandedStep
  const target = create ?? patch ?? deleteTarget ?? evict ?? ''
  const [collection = '', name = ''] = target.split('/')
  const { apiVersion, kind, isCustom, podAt, usual: defaults = {} } = getResource(resources, target)
  if (deleteTarget !== undefined) return { method: 'DELETE', target, body: members }
  if (evict !== undefined) {
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name }, ...members }
    return { method: 'POST', target: `${target}/eviction`, body }
  }
  const buildBody = (podSpec: JsonObject): Json => {
    if (podAt === undefined || Object.keys(podSpec).length === 0) return members
    const nestedSpec = podAt.split('.').reduceRight((inner: JsonObject, key) => ({ [key]: inner }), podSpec)
    return applyMergePatch(nestedSpec, members)
  }
  if (patch !== undefined) {
    const containers =
      container === undefined ? {} : { containers: [{ name: DEFAULT_CONTAINER.name, ...container }] }
    const contentType = `application/${isCustom ? '' : 'strategic-'}merge-patch+json`
    return { method: 'PATCH', target, body: buildBody({ ...pod, ...containers }), contentType }
  }
  const template = JSON.parse(JSON.stringify(defaults).replaceAll('$NAME', name))
  const baseObject = applyMergePatch(template, { apiVersion, kind, metadata: { name } })
  const body = applyMergePatch(
    baseObject,
    buildBody({ containers: [{ ...DEFAULT_CONTAINER, ...container }], ...pod }),
  )
  return { method: 'POST', target: collection, body }
}
