// Counts the API requests of each running terminal command and the objects that it receives, so that a lesson
// can compare polling with watching.
import type { ApiMessage } from '../../cluster/api/messages.ts'
import type { KubeObject } from '../../cluster/api/objects.ts'
import { getControllerOf } from '../../cluster/api/owner-references.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import type { View } from './view.ts'

/**
 * The API traffic of one command. Times are in microseconds, and the lists keep only the most recent entries.
 */
export interface Conversation {
  /** The `seq` of the command. */
  readonly command: number
  /** The total number of objects in responses and watch events. */
  readonly objectCount: number
  /** The controller's name for each of the latest Table rows that has one, keyed by the object's name. */
  readonly ownerNames: Readonly<Record<string, string>>
  /** Whether the latest request is a watch. */
  readonly isWatching: boolean
  readonly requestTimes: readonly number[]
  readonly eventTimes: readonly number[]
  /** The ID of the latest request, which its response and watch events also carry. */
  readonly requestId: number | null
  /** The `seq` of the command or of its latest response, which will be the `cause` of the next request. */
  readonly lastReceivedSeq: number
}

/** The process that runs the user's commands. */
const CLIENT = 'kubectl'
const MAX_TIMESTAMPS = 100
/** The page draws only the last few rows of a command's output. */
const MAX_OWNER_NAMES = 20
/** Bounds the list, because a command can end without an output event, for example when it is interrupted. */
const MAX_COMMANDS = 8

export const conversationsView: View<readonly Conversation[]> = { initial: [], reduce }

function reduce(conversations: readonly Conversation[], event: TraceEvent): readonly Conversation[] {
  if (isMessage(event))
    return event.from === CLIENT || event.to === CLIENT ? reduceMessage(conversations, event) : conversations
  if (event.type === 'output') {
    const isStillRunning = event.exitCode == null && event.prompt == null
    return isStillRunning ? conversations : conversations.filter(({ command }) => command !== event.command)
  }
  if (event.type !== 'command' || event.command.type !== 'kubectl') return conversations
  const { seq } = event
  return [
    ...conversations.slice(1 - MAX_COMMANDS),
    {
      command: seq,
      lastReceivedSeq: seq,
      requestId: null,
      isWatching: false,
      objectCount: 0,
      ownerNames: {},
      requestTimes: [],
      eventTimes: [],
    },
  ]
}

function reduceMessage(conversations: readonly Conversation[], event: Delivery): readonly Conversation[] {
  const message = event.message as ApiMessage
  const conversation = conversations.find(({ lastReceivedSeq, requestId }) =>
    message.type === 'request' ? lastReceivedSeq === event.cause : requestId === message.id,
  )
  if (conversation === undefined) return conversations
  return conversations.map((other) =>
    other === conversation ? { ...conversation, ...computeUpdate(conversation, event, message) } : other,
  )
}

function computeUpdate(
  conversation: Conversation,
  { seq, at }: Delivery,
  message: ApiMessage,
): Partial<Conversation> {
  const appendTimestamp = (timestamps: readonly number[]): readonly number[] => [
    ...timestamps.slice(1 - MAX_TIMESTAMPS),
    at,
  ]
  switch (message.type) {
    case 'request':
      return {
        requestId: message.id,
        isWatching: ['true', '1'].includes(message.request.query.watch ?? ''),
        requestTimes: appendTimestamp(conversation.requestTimes),
      }
    case 'response':
      return {
        lastReceivedSeq: seq,
        objectCount: conversation.objectCount + countObjects(message.response.body),
        ownerNames: addOwnerNames(conversation, message.response.body),
      }
    case 'watch':
      if (message.event.type === 'BOOKMARK') return {}
      return {
        objectCount: conversation.objectCount + 1,
        ownerNames: addOwnerNames(conversation, message.event.object),
        eventTimes: appendTimestamp(conversation.eventTimes),
      }
    default:
      return {}
  }
}

interface TableBody {
  readonly apiVersion?: string
  readonly rows?: readonly { readonly object: KubeObject | null }[]
}

function addOwnerNames({ ownerNames }: Conversation, body: unknown): Conversation['ownerNames'] {
  const { apiVersion, rows } = (body ?? {}) as TableBody
  // A custom resource can also have a field named `rows`.
  if (apiVersion !== 'meta.k8s.io/v1' || rows === undefined) return ownerNames
  const names = new Map(Object.entries(ownerNames))
  for (const { object } of rows.slice(-MAX_OWNER_NAMES)) {
    if (object === null) continue
    // Deleting the entry first keeps the most recent rows at the end.
    names.delete(object.metadata.name)
    const owner = getControllerOf(object)
    if (owner !== undefined) names.set(object.metadata.name, owner.name)
  }
  return Object.fromEntries([...names].slice(-MAX_OWNER_NAMES))
}

/** kubectl receives lists as Tables, which have `rows` instead of `items`. */
function countObjects(body: unknown): number {
  if (body === undefined || body === null) return 0
  const { rows, items } = body as { readonly rows?: readonly unknown[]; readonly items?: readonly unknown[] }
  return (rows ?? items)?.length ?? 1
}
