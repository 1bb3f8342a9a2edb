// Runs workflows (scripted test cases) on a side, which is the real or the simulated cluster. In each round,
// every running workflow executes one step and then the cluster settles.
import type { KubeObject, Node } from '../../../cluster/api/objects.ts'
import type { ClusterName, Side } from '../sides.ts'
import { CLUSTERS } from '../sides.ts'
import { rehearse } from './rehearsal.ts'
import type { Resources, Step, Workflow, WorkflowLibrary } from './workflow.ts'
import type { FieldSnapshot } from './workflow-client.ts'
import { WorkflowClient } from './workflow-client.ts'

/** The raw data collected from the cluster for a workflow. */
interface WorkflowResult {
  /** The status of each request, followed by the error message if it was rejected. */
  readonly answers: readonly string[]
  /** The fields that the workflow's `look` steps read. */
  readonly looks: readonly FieldSnapshot[]
  /** Includes Events. */
  readonly objects: readonly KubeObject[]
}

/** Keyed by workflow name. */
export type WorkflowResults = Readonly<Record<string, WorkflowResult>>

/**
 * A round takes at least 2 seconds, and the Pod garbage collector can take 80 seconds to treat a node as
 * deleted.
 */
const MAX_WAITING_ROUNDS = 50

/** Appears in the result of a step that timed out. */
export const TIMEOUT_MARKER = 'never showed'

const listNodes = async ({ api }: Side): Promise<readonly Node[]> =>
  (await api.requestOrThrow<{ items: Node[] }>('GET', '/api/v1/nodes')).items

interface VolumeOrAttachment extends KubeObject {
  readonly spec?: {
    readonly claimRef?: { readonly namespace?: string }
    readonly source?: { readonly persistentVolumeName?: string }
  }
}

/**
 * Returns true for a volume that is claimed in `namespace`, or an attachment of a volume in
 * `collectedObjects`.
 */
const isRelatedVolumeObject = (
  { spec }: VolumeOrAttachment,
  namespace: string,
  collectedObjects: readonly KubeObject[],
): boolean =>
  spec?.claimRef?.namespace === namespace ||
  collectedObjects.some(({ metadata }) => metadata.name === spec?.source?.persistentVolumeName)

/** Runs one workflow on one side. */
export class WorkflowRunner {
  readonly answers: string[] = []
  readonly looks: FieldSnapshot[] = []
  private readonly side: Side
  private readonly poweredOffNodes = new Set<string>()
  private readonly client: WorkflowClient
  private readonly steps: Step[]
  private waitedRounds = 0
  private rehearsal: AsyncGenerator<void, string> | null = null

  constructor(side: Side, resources: Resources, { name, steps }: Workflow) {
    this.side = side
    this.client = new WorkflowClient(side.api, resources, name)
    this.steps = [{ create: 'namespaces/$NS' }, ...steps]
  }

  /** Returns false if there are no more steps. */
  async runNextStep(): Promise<boolean> {
    const [next] = this.steps
    if (next === undefined) return false
    const step = await this.client.resolvePlaceholders(next)
    const hasFinished = await this.continueStep(step)
    if (hasFinished) {
      this.waitedRounds = 0
      this.steps.shift()
    }
    return true
  }

  /** Runs one round of a step. Returns true if the step has finished or timed out. */
  private async continueStep(step: Step): Promise<boolean> {
    if ((step.drain ?? step.rollOut) !== undefined) return this.continueRehearsal(step)
    if (step.until === undefined) {
      await this.perform(step)
      return true
    }
    const pattern = new RegExp(step.shows ?? '')
    if (pattern.test(JSON.stringify(await this.client.get(step.until)))) return true
    if (this.waitedRounds++ < MAX_WAITING_ROUNDS) return false
    this.answers.push(`${step.until} ${TIMEOUT_MARKER} ${step.shows}`)
    return true
  }

  /**
   * Returns the objects in the workflow's namespace, cluster-scoped objects whose names contain the
   * workflow's name, and the volumes and attachments of its claims.
   */
  async collectObjects(): Promise<readonly KubeObject[]> {
    const objects: KubeObject[] = []
    const belongsToWorkflow = (item: KubeObject): boolean =>
      item.metadata.name.split(/[.:]/).includes(this.client.namespace) ||
      isRelatedVolumeObject(item, this.client.namespace, objects)
    for (const [name, resource] of Object.entries(this.client.resources)) {
      const { apiVersion, kind, isClusterWide, isCompared = true } = resource
      if (!isCompared) continue
      for (const item of await this.client.list(name))
        if (!isClusterWide || belongsToWorkflow(item)) objects.push({ ...item, apiVersion, kind })
    }
    return objects
  }

  /** Powers the nodes back on and restores the taints in `nodes`, a snapshot taken before the workflow. */
  async restoreNodes(nodes: readonly Node[]): Promise<void> {
    for (const node of this.poweredOffNodes) await this.side.setPower(node, true)
    const formatTaintKeys = (nodeList: readonly Node[]): string =>
      nodeList.map(({ spec }) => spec.taints?.map(({ key }) => key)).join()
    for (let round = 0; formatTaintKeys(await listNodes(this.side)) !== formatTaintKeys(nodes); round++) {
      if (round > MAX_WAITING_ROUNDS)
        throw new Error(`The workflow ${this.client.namespace} has left a node changed.`)
      for (const { metadata, spec } of nodes)
        await this.side.api.requestOrThrow('PATCH', `/api/v1/nodes/${metadata.name}`, {
          body: { spec: { taints: spec.taints ?? null, unschedulable: null } },
          contentType: 'application/merge-patch+json',
        })
      await this.side.settle()
    }
  }

  private async perform(step: Step): Promise<void> {
    const { look, at, powerOff, powerOn } = step
    if (look !== undefined) this.looks.push(await this.client.readField(look, at))
    else if (powerOff !== undefined) {
      this.poweredOffNodes.add(powerOff)
      await this.side.setPower(powerOff, false)
    } else if (powerOn !== undefined) {
      this.poweredOffNodes.delete(powerOn)
      await this.side.setPower(powerOn, true)
    } else this.answers.push(await this.client.send(step))
  }

  /** Runs one round of a drain or rollout step. Returns true if the step has finished. */
  private async continueRehearsal(step: Step): Promise<boolean> {
    this.rehearsal ??= rehearse(step, this.client)
    const { done, value: verdict } = await this.rehearsal.next()
    if (done !== true) return false
    this.answers.push(verdict)
    this.rehearsal = null
    return true
  }
}

type ResultCallback = (workflow: Workflow, result: WorkflowResult) => void

async function runOnSide(
  side: Side,
  { resources, workflows }: WorkflowLibrary,
  onResult: ResultCallback,
): Promise<WorkflowResults> {
  const nodes = await listNodes(side)
  const results: Record<string, WorkflowResult> = {}
  const isolatedGroups = workflows.filter(({ isAlone }) => isAlone).map((workflow) => [workflow])
  for (const group of [workflows.filter(({ isAlone }) => !isAlone), ...isolatedGroups]) {
    const runners = new Map(
      group.map((workflow) => [workflow, new WorkflowRunner(side, resources, workflow)]),
    )
    while (runners.size > 0) {
      for (const [workflow, runner] of runners) {
        if (await runner.runNextStep()) continue
        const result = {
          answers: runner.answers,
          looks: runner.looks,
          objects: await runner.collectObjects(),
        }
        results[workflow.name] = result
        onResult(workflow, result)
        if (isolatedGroups.includes(group)) await runner.restoreNodes(nodes)
        runners.delete(workflow)
      }
      if (runners.size > 0) await side.settle()
    }
  }
  return results
}

/**
 * Starts each cluster that the workflows need and runs them on it. Clusters run concurrently, because a real
 * one is mostly idle.
 */
export async function runWorkflows(
  withSide: (run: (side: Side) => Promise<WorkflowResults>, cluster: ClusterName) => Promise<WorkflowResults>,
  library: WorkflowLibrary,
  onResult: ResultCallback = () => {},
): Promise<WorkflowResults> {
  const results = CLUSTERS.map((name) => {
    const workflows = library.workflows.filter(({ cluster = 'plain' }) => cluster === name)
    return workflows.length === 0
      ? {}
      : withSide((side) => runOnSide(side, { ...library, workflows }, onResult), name)
  })
  return Object.assign({}, ...(await Promise.all(results)))
}
