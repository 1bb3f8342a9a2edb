// Finds a Service that sends requests to a port on which none of its Pods listens.
import type { Text } from '../../protocol/text.ts'
import type { Container, Pod, Service } from '../../sim/api/objects.ts'
import { containerBehaviour } from '../../sim/workloads/behaviour.ts'
import type { Stored } from './scene.ts'
import { scopeOf, slicesOf } from './scene.ts'
import { text } from './texts.ts'

export interface WrongPort {
  /** The Service's `targetPort`. */
  readonly sent: number
  /** The port on which its Pods listen. */
  readonly open: number
}

/** Undefined: the Service has several ports, a named one, or no selector. Such Services are not judged. */
function targetPortOf({ ports, selector }: Service['spec']): number | undefined {
  const [port, ...others] = ports ?? []
  const sent = port?.targetPort ?? port?.port
  return typeof sent === 'number' && others.length === 0 && selector !== undefined ? sent : undefined
}

/** Undefined: only the running program knows, because a command or a mounted file may choose the ports. */
function portsOf(container: Container, { metadata }: Pod): readonly number[] | undefined {
  const { ports, isProgram } = containerBehaviour(container, metadata.annotations)
  const isConfigured = container.volumeMounts?.some(({ name }) => !name.startsWith('kube-api-access'))
  return isProgram || isConfigured === true ? undefined : ports
}

/**
 * Null: the port is right, or it can't be told from the records.
 * @param pods those that the Service selects
 */
export function wrongPortOf({ spec }: Service, pods: readonly Pod[]): WrongPort | null {
  const sent = targetPortOf(spec)
  if (sent === undefined) return null
  const each = pods.flatMap((pod) => pod.spec.containers.map((container) => portsOf(container, pod)))
  const open = each[0]?.[0]
  return open !== undefined && each.every((ports) => ports?.includes(sent) === false) ? { sent, open } : null
}

export const wrongPortText = (service: string, { sent, open }: WrongPort): Text =>
  text(
    `The Service ${service} sends requests to port ${sent} of its Pods, and they listen on port ${open}. So they refuse every request.`,
    `Service ${service} 把请求转到 Pod 的 ${sent} 端口，而程序在监听 ${open} 端口，所以请求全部被拒绝。`,
  )

export const oldPortText = (service: string): Text =>
  text(
    `The Service ${service} has a new port, but its list still has the old one. The controllers would change it, and they aren’t running.`,
    `Service ${service} 的端口改了，端点列表里却还是旧端口。列表由控制器更新，而控制器没有运行。`,
  )

/** True if the Service's list has another port than the Service sends to. */
export function hasOldPort({ metadata, spec }: Service, stored: Stored): boolean {
  const sent = targetPortOf(spec)
  if (sent === undefined) return false
  return slicesOf(stored, metadata).some(({ ports }) => ports?.length === 1 && ports[0]?.port !== sent)
}

export const TWO_PORTS = text(
  '`--port` is the port of the Service, and `--target-port` that of the Pods. Without the second, both are the same. Nothing checks that a program listens there.',
  '`--port` 是 Service 自己的端口，`--target-port` 才是 Pod 的端口。不写后者，两个就相同。那个端口上有没有程序在监听，集群不会检查。',
)

/** The command that mends it. The Service keeps its address and its own port. */
export const lineForPort = ({ metadata, spec }: Service, { open }: WrongPort): string =>
  `kubectl patch service ${metadata.name}${scopeOf(metadata.namespace)} -p '{"spec":{"ports":[{"port":${spec.ports?.[0]?.port},"targetPort":${open}}]}}'`
