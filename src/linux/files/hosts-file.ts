// `/etc/hosts`: a machine's own names for addresses.
import type { NetworkRequest } from '../sockets/requests.ts'
import { goingTo } from '../sockets/requests.ts'
import type { FileEntry } from './files.ts'

export const HOSTS = '/etc/hosts'

/** The address of a name. Null if the file doesn't have it. */
export function addressIn(hosts: FileEntry | undefined, name: string): string | null {
  const lines = hosts?.kind === 'file' ? hosts.text.replace(/#.*/g, '').split('\n') : []
  const [address] =
    lines.map((line) => line.trim().split(/\s+/)).find(([, ...names]) => names.includes(name)) ?? []
  return address ?? null
}

/** Replaces the host of a request by its address in the file, if there is one. */
export function byHosts(hosts: FileEntry | undefined, asked: NetworkRequest): NetworkRequest {
  const address = asked.host === 'localhost' ? null : addressIn(hosts, asked.host)
  return address === null ? asked : goingTo(address, asked)
}
