// `/etc/hosts`: a machine's own names for addresses.
import type { NetworkRequest } from '../sockets/requests.ts'
import { goingTo } from '../sockets/requests.ts'
import type { FileEntry } from './files.ts'

export const HOSTS = '/etc/hosts'

/** The words of the first line with a name: the address, the canonical name, and aliases. Empty if the file doesn't have it. */
export function lineIn(hosts: FileEntry | undefined, name: string): readonly string[] {
  const lines = hosts?.kind === 'file' ? hosts.text.replace(/#.*/g, '').split('\n') : []
  return lines.map((line) => line.trim().split(/\s+/)).find(([, ...names]) => names.includes(name)) ?? []
}

/** The address of a name. Null if the file doesn't have it. */
export const addressIn = (hosts: FileEntry | undefined, name: string): string | null =>
  lineIn(hosts, name)[0] ?? null

/** Replaces the host of a request by its address in the file, if there is one. */
export function byHosts(hosts: FileEntry | undefined, asked: NetworkRequest): NetworkRequest {
  const address = asked.host === 'localhost' ? null : addressIn(hosts, asked.host)
  return address === null ? asked : goingTo(address, asked)
}
