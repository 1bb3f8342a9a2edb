// Headlines for kubectl commands, such as "You scaled the Deployment web to 5". They are made from the written objects, or from
// the command's own words if the objects don't say enough.

import { firstCommand } from '../../../computer/first-command.ts'
import { firstWord, GLOBAL_FLAGS } from '../../../kubectl/flags.ts'
import { listOf, listOfTexts, shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { KINDS } from '../../../sim/apiserver/kinds/index.ts'
import type { Written } from '../story.ts'
import { count, text } from '../texts.ts'

/** `rollout restart`, `scale`: the command without kubectl, flags and names. */
export function verbOf(line: string): string {
  const typed = firstCommand(line)
  const words = typed[0] === 'kubectl' || typed[0] === 'k' ? typed.slice(1) : typed
  const at = firstWord(words, GLOBAL_FLAGS)
  const verb = words[at] ?? ''
  if (verb !== 'rollout' && verb !== 'set') return verb
  const rest = words.slice(at + 1)
  return `${verb} ${rest[firstWord(rest, GLOBAL_FLAGS)] ?? ''}`
}

/** Commands that change something. They have a card even if they were refused before their first write. */
const CHANGING = new Set(
  'annotate apply autoscale cordon create delete drain expose label patch replace run scale taint uncordon'.split(
    ' ',
  ),
)
const CHANGING_PARTS = /^(set \w+|rollout (pause|resume|restart|undo))$/

export const isChanging = (verb: string): boolean => CHANGING.has(verb) || CHANGING_PARTS.test(verb)

type Say = (things: Text, written: readonly Written[]) => Text

const say =
  (en: string, chinese: string): Say =>
  (things) =>
    text(en.replace('…', things.en), chinese.replace('…', things['zh-CN']))

const CREATED = say('You created …', '你创建了 …')
const ADDED_CONTAINER = say('You added a container to …', '你给 … 加了一个容器')

const VERBS: Readonly<Record<string, Say>> = {
  scale: (things, written) => {
    const replicas = (written[0]?.body as { spec?: { replicas?: number } } | undefined)?.spec?.replicas ?? 0
    return text(`You scaled ${things.en} to ${replicas}`, `你把 ${things['zh-CN']} 调整到 ${replicas} 个副本`)
  },
  'set image': (things, written) => {
    const images = imagesIn(written[0]?.body)
    return text(
      `You changed the image of ${things.en} to ${images.join(', ')}`,
      `你把 ${things['zh-CN']} 的镜像改为 ${images.join('、')}`,
    )
  },
  'set env': say('You changed the environment of …', '你修改了 … 的环境变量'),
  'set resources': say('You changed what … requests', '你修改了 … 的资源请求'),
  'set serviceaccount': say('You changed the service account of …', '你修改了 … 的服务账号'),
  'set selector': say('You changed which Pods … selects', '你修改了 … 的标签选择器'),
  'set subject': say('You changed who … applies to', '你修改了 … 的授权对象'),
  'rollout restart': say('You restarted …', '你重启了 …'),
  'rollout undo': say('You rolled … back', '你回滚了 …'),
  'rollout pause': say('You paused the rollout of …', '你暂停了 … 的上线'),
  'rollout resume': say('You resumed the rollout of …', '你恢复了 … 的上线'),
  debug: (things, written) => {
    const how = written[0]?.method === 'PATCH' ? ADDED_CONTAINER : CREATED
    return how(things, written)
  },
  cordon: say('You cordoned …', '你隔离了 …'),
  uncordon: say('You uncordoned …', '你解除了 … 的隔离'),
  drain: say('You began to drain …', '你开始腾空 …'),
  taint: say('You changed the taints of …', '你修改了 … 的污点'),
  label: say('You changed the labels of …', '你修改了 … 的标签'),
  annotate: say('You changed the annotations of …', '你修改了 … 的注解'),
}

const METHODS: Readonly<Record<string, Say>> = {
  POST: CREATED,
  DELETE: say('You deleted …', '你删除了 …'),
}
const CHANGED = say('You changed …', '你修改了 …')

/** Returns null if the command changed nothing and did not try to. */
export const commandHeadline = (line: string, written: readonly Written[]): Text | null =>
  headline(verbOf(line), written)

/** A program outside the cluster wrote the objects. Nobody knows its command line, so the first request has to say what it was. */
export function outsideHeadline(written: readonly Written[]): Text | null {
  const [first] = written
  const isImage = first?.method === 'PATCH' && imagesIn(first.body).length > 0
  const said = headline(first?.subresource === 'scale' ? 'scale' : isImage ? 'set image' : '', written)
  return said === null
    ? null
    : text(said.en.replace(/^You/, 'Somebody'), said['zh-CN'].replace(/^你/, '有人'))
}

/** True for a line that deletes one thing, and creates it again. */
export const makesAnew = ([first, second, ...more]: readonly Written[]): boolean =>
  first?.method === 'DELETE' &&
  second?.method === 'POST' &&
  more.length === 0 &&
  first.resource === second.resource &&
  first.object === second.object

const MADE_ANEW = say('You deleted …, and created it again', '你删除并重新创建了 …')

function headline(verb: string, written: readonly Written[]): Text | null {
  const [first] = written
  if (first === undefined) return null
  if (makesAnew(written)) return MADE_ANEW(thingsOf(written), written)
  // A drain cordons its node first, and then evicts Pods.
  const same = written.filter(
    ({ method, resource }) => method === first.method && resource === first.resource,
  )
  const how = Object.hasOwn(VERBS, verb) ? VERBS[verb] : undefined
  const things = thingsOf(verb === 'apply' || verb === 'create' || verb === 'delete' ? written : same)
  return (how ?? METHODS[first.method] ?? CHANGED)(things, written)
}

/** `Deployment web`, `3 Pods`, `Deployment web and Service web`; a node by its name alone. */
function thingsOf(written: readonly Written[]): Text {
  const kinds = new Map<string, Set<string>>()
  for (const { resource, object } of written) {
    const kind = KINDS.nameOf(resource)
    kinds.set(kind, (kinds.get(kind) ?? new Set()).add(shortName(object)))
  }
  return listOfTexts([...kinds].map(([kind, names]) => thing(kind, [...names])))
}

function thing(kind: string, names: readonly string[]): Text {
  const [name = ''] = names
  if (names.length > 1) return kind === 'Node' ? listOf(names) : count(names.length, kind)
  return kind === 'Node' ? text(name, name) : text(`${kind} ${name}`, `${kind} ${name}`)
}

/** The images in a patch of a Pod template, at any depth. */
function imagesIn(body: unknown): string[] {
  if (typeof body !== 'object' || body === null) return []
  return Object.entries(body).flatMap(([field, value]) =>
    field === 'image' && typeof value === 'string' ? [value] : imagesIn(value),
  )
}
