// Plain words for the reasons of refused commands: a table of kubectl's error messages.

import { KINDS } from '../../cluster/apiserver/kinds/index.ts'
import type { LocalizedText } from '../../kernel/localized-text.ts'
import { text } from '../projections/phrases/phrase.ts'
import { verbOf } from './command-verbs.ts'

/** The error that the apiserver passes on from etcd. A time-out of the command itself is different. */
const ETCD_SILENT = /etcdserver|deadline exceeded|did not complete within|in the time allotted/i

type Explain = (found: RegExpExecArray) => LocalizedText

const REFUSALS: readonly (readonly [RegExp, Explain])[] = [
  [
    /User "([^"]+)" cannot (\S+) resource "([^"]+)" in API group "[^"]*" (?:in the namespace "([^"]+)"|at the cluster scope)/,
    ([, user, verb, resource, namespace]) =>
      namespace === undefined
        ? text(
            `${user} may not ${verb} ${resource}: no ClusterRoleBinding gives ${user} a role that allows it.`,
            `${user} 无权对 ${resource} 执行 ${verb}：没有 ClusterRoleBinding 把允许这样做的角色授予 ${user}。`,
          )
        : text(
            `${user} may not ${verb} ${resource} in the namespace ${namespace}. That takes two things there: a Role that allows it, and a RoleBinding that gives this Role to exactly “${user}”.`,
            `${user} 无权在命名空间 ${namespace} 中对 ${resource} 执行 ${verb}。这个命名空间里两样都要有：允许这样做的 Role，以及把它授予“${user}”的 RoleBinding，名字要一字不差。`,
          ),
  ],
  [
    /exceeded quota: (\S+), requested: (\S+), used: (\S+), limited: (\S+)/,
    ([, quota, requested, used, limited]) =>
      text(
        `The quota ${quota} of this namespace is too small: ${limited} is allowed, ${used} is in use, and this asks for ${requested}.`,
        `这个命名空间的资源配额 ${quota} 不够用：上限 ${limited}，已用 ${used}，这次还要 ${requested}。`,
      ),
  ],
  [
    /failed quota: (\S+): must specify ([^\n]+)/,
    ([, quota, missing]) =>
      text(
        `The quota ${quota} adds up what containers ask for, so each one has to say how much. Missing: ${missing}`,
        `资源配额 ${quota} 要累计每个容器的资源请求，所以都必须写明。缺少：${missing}`,
      ),
  ],
  [
    /(minimum|maximum) (\S+) usage per (\w+) is (\w+)/,
    ([, bound, resource, what, amount]) =>
      bound === 'minimum'
        ? text(
            `A LimitRange of this namespace asks for at least ${amount} of ${resource} for each ${what}.`,
            `这个命名空间的 LimitRange 要求每个 ${what} 的 ${resource} 至少为 ${amount}。`,
          )
        : text(
            `A LimitRange of this namespace allows each ${what} at most ${amount} of ${resource}.`,
            `这个命名空间的 LimitRange 限制每个 ${what} 的 ${resource} 最多为 ${amount}。`,
          ),
  ],
  [
    /(?:([\w.]+) )?"([^"]+)" not found/,
    ([, resource = '', name]) => {
      const kind = KINDS.find(resource)?.kind
      return kind === undefined
        ? text(`There’s no “${name}” in the cluster.`, `集群中没有“${name}”。`)
        : text(`There’s no ${kind} “${name}” in the cluster.`, `集群中没有叫“${name}”的 ${kind}。`)
    },
  ],
  [/"([^"]+)" already exists/, ([, name]) => text(`“${name}” already exists.`, `“${name}”已经存在。`)],
  [
    /The connection to the server (\S+) was refused/,
    () =>
      text(
        'No answer: kube-apiserver isn’t running, and without it you can’t see or change anything.',
        '没有响应：kube-apiserver 没有运行，集群看不了，也改不了。',
      ),
  ],
  [
    /Unable to connect to the server/,
    () => text('kubectl can’t reach kube-apiserver.', 'kubectl 连不上 kube-apiserver。'),
  ],
  [
    /Unauthorized/,
    () =>
      text(
        'kube-apiserver doesn’t know who’s asking: the certificate isn’t valid.',
        'kube-apiserver 无法确认请求者的身份：证书无效。',
      ),
  ],
  [
    /too many requests/i,
    () => text('kube-apiserver is overloaded and rejected the request.', 'kube-apiserver 过载，拒绝了请求。'),
  ],
  [
    /global timeout reached/,
    () =>
      text(
        'A disruption budget protected a Pod there until the time was up.',
        '那里有 Pod 受干扰预算保护，一直等到超时。',
      ),
  ],
  [
    /database space exceeded/,
    () => text('etcd has used up its space, so it saves nothing new.', 'etcd 的空间用完了，不再存新内容。'),
  ],
  [
    ETCD_SILENT,
    () =>
      text(
        'etcd didn’t answer in time. To read or write, it needs a majority of its members.',
        'etcd 没有按时响应。读和写都需要过半数成员。',
      ),
  ],
  [
    /cannot delete DaemonSet-managed Pods/,
    () =>
      text(
        'A DaemonSet would put its Pods right back on this node, so kubectl evicts none. With --ignore-daemonsets, it leaves those Pods and evicts the others.',
        'DaemonSet 会马上把它的 Pod 放回这个节点，所以 kubectl 一个也没有驱逐。加上 --ignore-daemonsets，就留下这些 Pod，驱逐其他的。',
      ),
  ],
  [
    /Pods that declare no controller/,
    () =>
      text(
        'Some Pods there were created by hand, so no controller would replace them. kubectl evicts none unless you add --force.',
        '那里有手工单独创建的 Pod，删了不会有控制器来补，所以 kubectl 一个也没有驱逐。加上 --force 才会驱逐。',
      ),
  ],
  [
    /cannot delete Pods with local storage/,
    () =>
      text(
        'Some Pods keep files on this node, which would be lost. kubectl evicts none unless you add --delete-emptydir-data.',
        '有的 Pod 在这个节点上存有文件，驱逐就会丢失，所以 kubectl 一个也没有驱逐。加上 --delete-emptydir-data 才会驱逐。',
      ),
  ],
  [
    /pod updates may not change fields/,
    () =>
      text(
        'Once a Pod exists, little of it can be changed besides its image. Delete it, and create it again the way you want it.',
        'Pod 创建之后，除了镜像，几乎什么都不能改。只能删掉它，再按你想要的样子重新创建。',
      ),
  ],
  [
    /is invalid: ([^\n]+)/,
    ([, why]) =>
      text(`kube-apiserver rejected it as invalid: ${why}`, `内容无效，kube-apiserver 没有接受：${why}`),
  ],
]

/** Quotes an error that is not in the table. */
export function refusalText(stderr: string): LocalizedText {
  for (const [pattern, explain] of REFUSALS) {
    const found = pattern.exec(stderr)
    if (found !== null) return explain(found)
  }
  const said = firstLine(stderr)
  return text(`kubectl says: ${said}`, `kubectl 显示：${said}`)
}

const firstLine = (stderr: string): string =>
  (stderr.split('\n').find((line) => line.trim() !== '') ?? '').replace(/^error: /i, '')

/** Errors about a missing answer, and not about a permission or a name. */
const UNANSWERED =
  /connection to the server \S+ was refused|Unable to connect to the server|etcdserver:|did not complete within|in the time allotted/

/** The output for each object that a command has changed. */
const DONE = /^(?:[\w.-]+\/\S+|[\w.-]+ "[^"]+"(?: force)?) (?!already|unchanged)[a-z ]*ed\b.*$/gm
const doneBy = (stdout: string): readonly string[] => stdout.match(DONE) ?? []
const isPartlyDone = (stdout: string): boolean => doneBy(stdout).length > 0

/** True for a deletion that was stored. kubectl then waited for the end of the object, and lost its connection. */
export const hasOnlyWaited = (line: string, stdout: string, stderr: string): boolean =>
  verbOf(line) === 'delete' && isPartlyDone(stdout) && UNANSWERED.test(stderr)

/** The line for a command that failed completely or in part. */
export function refusedLine(quoted: string, stdout: string, stderr: string): LocalizedText {
  if (isPartlyDone(stdout)) return text(`Only a part of ${quoted} worked`, `${quoted} 只成功了一部分`)
  return UNANSWERED.test(stderr)
    ? text(`${quoted} got no answer`, `${quoted} 没有得到响应`)
    : text(`${quoted} was refused`, `${quoted} 被拒绝`)
}

/** The successful parts, and the reason for the rest. */
export function failureText(stdout: string, stderr: string): LocalizedText {
  const [first, ...more] = doneBy(stdout)
  const why = refusalText(stderr)
  if (first === undefined) return why
  const done = `\`${first}\`${more.length === 0 ? '' : ` (+${more.length})`}`
  return text(
    `This worked: ${done}. The rest didn’t: ${why.en}`,
    `这部分成功了：${done}。其余没有成功：${why['zh-CN']}`,
  )
}

/** The component that refused the command, with its own words. */
export function refusedBy(stderr: string): LocalizedText {
  const said = firstLine(stderr).replace(/^Error from server( \(\w+\))?: /, '')
  if (ETCD_SILENT.test(stderr))
    return text(
      `A single member can’t know what it has missed. So etcd asks a majority even before it answers a read. Its message: ${said}`,
      `单个成员不知道自己漏掉了什么。所以哪怕只是读，etcd 也要先向过半数成员确认。原文：${said}`,
    )
  if (said === '')
    return text('The program ended with an error and gave no reason.', '程序以错误结束，没有说明原因。')
  // kubectl prints the server's answer about an invalid object without its usual prefix.
  return /Error from server|" is invalid: /.test(stderr)
    ? text(
        `kube-apiserver checks each request before it saves anything. Its answer: ${said}`,
        `kube-apiserver 保存之前会检查每个请求。它回复：${said}`,
      )
    : text(`kubectl gave up by itself: ${said}`, `kubectl 自己停了下来：${said}`)
}
