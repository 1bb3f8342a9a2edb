// Runs stories (scripted test cases) on a side, which is the real or the simulated cluster. In each round,
// every running story executes one step and then the cluster settles.
import type { KubeObject, Node } from '../../../cluster/api/objects.ts'
import type { ClusterName, Side } from '../sides.ts'
import { CLUSTERS } from '../sides.ts'
import { rehearse } from './rehearsal.ts'
import type { Resources, Step, Story, StoryLibrary } from './story.ts'
import type { FieldSnapshot } from './story-client.ts'
import { StoryClient } from './story-client.ts'

/** The raw data collected from the cluster for a story. */
interface StoryResult {
  /** The status of each request, followed by the error message if it was rejected. */
  readonly answers: readonly string[]
  /** The fields that the story's `look` steps read. */
  readonly looks: readonly FieldSnapshot[]
  /** Includes Events. */
  readonly objects: readonly KubeObject[]
}

/** Keyed by story name. */
export type StoryResults = Readonly<Record<string, StoryResult>>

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

/** Runs one story on one side. */
export class StoryRunner {
  readonly answers: string[] = []
  readonly looks: FieldSnapshot[] = []
  private readonly side: Side
  private readonly poweredOffNodes = new Set<string>()
  private readonly client: StoryClient
  private readonly steps: Step[]
  private waitedRounds = 0
  private rehearsal: AsyncGenerator<void, string> | null = null

  constructor(side: Side, resources: Resources, { name, steps }: Story) {
    this.side = side
    this.client = new StoryClient(side.api, resources, name)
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
   * Returns the objects in the story's namespace, cluster-scoped objects whose names contain the story's
   * name, and the volumes and attachments of its claims.
   */
  async collectObjects(): Promise<readonly KubeObject[]> {
    const objects: KubeObject[] = []
    const belongsToStory = (item: KubeObject): boolean =>
      item.metadata.name.split(/[.:]/).includes(this.client.namespace) ||
      isRelatedVolumeObject(item, this.client.namespace, objects)
    for (const [name, resource] of Object.entries(this.client.resources)) {
      const { apiVersion, kind, isClusterWide, isCompared = true } = resource
      if (!isCompared) continue
      for (const item of await this.client.list(name))
        if (!isClusterWide || belongsToStory(item)) objects.push({ ...item, apiVersion, kind })
    }
    return objects
  }

  /** Powers the nodes back on and restores the taints in `nodes`, a snapshot taken before the story. */
  async restoreNodes(nodes: readonly Node[]): Promise<void> {
    for (const node of this.poweredOffNodes) await this.side.setPower(node, true)
    const formatTaintKeys = (nodeList: readonly Node[]): string =>
      nodeList.map(({ spec }) => spec.taints?.map(({ key }) => key)).join()
    for (let round = 0; formatTaintKeys(await listNodes(this.side)) !== formatTaintKeys(nodes); round++) {
      if (round > MAX_WAITING_ROUNDS)
        throw new Error(`The story ${this.client.namespace} has left a node changed.`)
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

type ResultCallback = (story: Story, result: StoryResult) => void

async function runOnSide(
  side: Side,
  { resources, stories }: StoryLibrary,
  onResult: ResultCallback,
): Promise<StoryResults> {
  const nodes = await listNodes(side)
  const results: Record<string, StoryResult> = {}
  const isolatedGroups = stories.filter(({ isAlone }) => isAlone).map((story) => [story])
  for (const group of [stories.filter(({ isAlone }) => !isAlone), ...isolatedGroups]) {
    const runners = new Map(group.map((story) => [story, new StoryRunner(side, resources, story)]))
    while (runners.size > 0) {
      for (const [story, runner] of runners) {
        if (await runner.runNextStep()) continue
        const result = {
          answers: runner.answers,
          looks: runner.looks,
          objects: await runner.collectObjects(),
        }
        results[story.name] = result
        onResult(story, result)
        if (isolatedGroups.includes(group)) await runner.restoreNodes(nodes)
        runners.delete(story)
      }
      if (runners.size > 0) await side.settle()
    }
  }
  return results
}

/**
 * Starts each cluster that the stories need and runs them on it. Clusters run concurrently, because a real
 * one is mostly idle.
 */
export async function runStories(
  withSide: (run: (side: Side) => Promise<StoryResults>, cluster: ClusterName) => Promise<StoryResults>,
  library: StoryLibrary,
  onResult: ResultCallback = () => {},
): Promise<StoryResults> {
  const results = CLUSTERS.map((name) => {
    const stories = library.stories.filter(({ cluster = 'plain' }) => cluster === name)
    return stories.length === 0
      ? {}
      : withSide((side) => runOnSide(side, { ...library, stories }, onResult), name)
  })
  return Object.assign({}, ...(await Promise.all(results)))
}
