// The configuration of the C library's resolver, as /etc/resolv.conf has it, and the names that it makes the resolver try.
import type { DnsQuestion } from './requests.ts'

export interface Resolver {
  readonly nameservers: readonly string[]
  readonly searches: readonly string[]
  /** As written: `ndots:5`, `edns0`. */
  readonly options: readonly string[]
}

export const resolvConfText = ({ nameservers, searches, options }: Resolver): string =>
  [
    searches.length === 0 ? '' : `search ${searches.join(' ')}\n`,
    ...nameservers.map((server) => `nameserver ${server}\n`),
    options.length === 0 ? '' : `options ${options.join(' ')}\n`,
  ].join('')

/** The full names that the resolver asks for, in turn. A name with fewer than `ndots` dots is tried in the search domains first. */
export function namesToTry(
  { name, search }: Pick<DnsQuestion, 'name' | 'search'>,
  { searches, options }: Resolver,
): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)]
  if (!search) return [name]
  const ndots = Number(options.findLast((option) => option.startsWith('ndots:'))?.slice('ndots:'.length) ?? 1)
  const within = searches.map((domain) => `${name}.${domain}`.replace(/\.+$/, ''))
  return name.split('.').length > ndots ? [name, ...within] : [...within, name]
}
