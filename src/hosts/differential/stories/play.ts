// Plays stories on one side. They advance in rounds: each takes one step, and then the cluster settles.
import type { KubeObject } from '../../../cluster/api/objects.ts'
import type { ApiClient } from '../api-client.ts'
import type { Side } from '../sides.ts'
import type { Library, Resources, Step, Story } from './story.ts'
import { pathOf, requestOf } from './story.ts'

/** How a story has ended, as the cluster tells it. */
interface Ending {
  /** The status of each request, with the message of a refusal. */
  readonly answers: readonly string[]
  /** With the Events. */
  readonly objects: readonly KubeObject[]
}

/** By the stories' names. */
export type Endings = Readonly<Record<string, Ending>>

/** A round takes at least two seconds, and the garbage collector may take 30 to find a new kind. */
const MAX_WAITING_ROUNDS = 45

/** In the answer to a step that has waited in vain. */
export const NEVER_SHOWED = 'never showed'

/** One story on one side. */
export class Player {
  readonly answers: string[] = []
  private readonly api: ApiClient
  private readonly resources: Resources
  private readonly namespace: string
  private readonly steps: Step[]
  private waitedRounds = 0

  constructor(api: ApiClient, resources: Resources, { name, steps }: Story) {
    this.api = api
    this.resources = JSON.parse(JSON.stringify(resources).replaceAll('$NS', name))
    this.namespace = name
    this.steps = [{ create: 'namespaces/$NS' }, ...steps]
  }

  /** Returns false if no step was left. */
  async takeStep(): Promise<boolean> {
    const [next] = this.steps
    if (next === undefined) return false
    const step = await this.resolve(next)
    if (step.until === undefined) await this.send(step)
    else if (!new RegExp(step.shows ?? '').test(JSON.stringify(await this.get(step.until)))) {
      if (this.waitedRounds++ < MAX_WAITING_ROUNDS) return true
      this.answers.push(`${step.until} ${NEVER_SHOWED} ${step.shows}`)
    }
    this.waitedRounds = 0
    this.steps.shift()
    return true
  }

  /** The objects in the story's namespace, and those outside that have its name in theirs. */
  async objects(): Promise<readonly KubeObject[]> {
    const objects: KubeObject[] = []
    for (const [resource, { apiVersion, kind, isClusterWide }] of Object.entries(this.resources))
      for (const item of await this.list(resource))
        if (!isClusterWide || item.metadata.name.split(/[.:]/).includes(this.namespace))
          objects.push({ ...item, apiVersion, kind })
    return objects
  }

  private async send(step: Step): Promise<void> {
    const { method, target, ...options } = requestOf(this.resources, step)
    const path = pathOf(this.resources, this.namespace, target)
    const { status, body } = await this.api.request<{ message?: string }>(method, path, options)
    this.answers.push(`${method} ${target}: ${status}${status < 300 ? '' : ` ${body.message}`}`)
  }

  private async get<Body>(target: string, query = ''): Promise<Partial<Body>> {
    return (await this.api.request<Body>('GET', pathOf(this.resources, this.namespace, target) + query)).body
  }

  private async list(resource: string, query = ''): Promise<readonly KubeObject[]> {
    return (await this.get<{ items: KubeObject[] }>(resource, query)).items ?? []
  }

  /** Replaces the placeholders. */
  private async resolve(step: Step): Promise<Step> {
    let text = JSON.stringify(step).replaceAll('$NS', this.namespace)
    for (const [placeholder, target = ''] of text.matchAll(/\$UID\((.*?)\)/g))
      text = text.replace(placeholder, (await this.get<KubeObject>(target)).metadata?.uid ?? '')
    for (const [placeholder, app] of text.matchAll(/@(\w+)/g)) {
      const [pod] = await this.list('pods', `?labelSelector=app%3D${app}`)
      text = text.replace(placeholder, pod?.metadata.name ?? 'none')
    }
    return JSON.parse(text)
  }
}

export async function playStories(side: Side, { resources, stories }: Library): Promise<Endings> {
  const endings: Record<string, Ending> = {}
  const alone = stories.filter(({ isAlone }) => isAlone).map((story) => [story])
  for (const group of [stories.filter(({ isAlone }) => !isAlone), ...alone]) {
    const players = new Map(group.map((story) => [story.name, new Player(side.api, resources, story)]))
    while (players.size > 0) {
      for (const [name, player] of players) {
        if (await player.takeStep()) continue
        endings[name] = { answers: player.answers, objects: await player.objects() }
        players.delete(name)
      }
      if (players.size > 0) await side.settle()
    }
  }
  return endings
}
