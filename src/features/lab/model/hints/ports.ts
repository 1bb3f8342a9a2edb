// Finds the port of a thing for a line that needs one.
import type { Pod } from '../../../../cluster/api/objects.ts'
import { usualPort } from '../../../../cluster/images/usual-port.ts'
import type { Cluster, Thing } from './cluster.ts'
import { specOf } from './cluster.ts'

/** The port in the description of the container or the Service. */
export function portOf(thing: Thing, cluster: Cluster): number | undefined {
  if (thing.resource === 'services')
    return specOf<{ readonly ports: readonly { readonly port: number }[] }>(thing).ports?.[0]?.port
  const pod = cluster.podsOf(thing)[0]?.object as Pod | undefined
  const [container] = pod?.spec.containers ?? []
  if (container === undefined) return undefined
  return container.ports?.[0]?.containerPort ?? usualPort(container.image ?? '')
}

/** `80`, or `8080:80` in Docker's syntax: the public port, and the one in the container. Null: this is not a port. */
export function portFlags(value: string): readonly string[] | null {
  const [, open, inside] = /^(\d+)(?::(\d+))?$/.exec(value) ?? []
  if (open === undefined) return null
  return [`--port=${open}`, ...(inside === undefined || inside === open ? [] : [`--target-port=${inside}`])]
}
