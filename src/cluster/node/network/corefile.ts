// Reads a Corefile: the domains that CoreDNS answers from the cluster's Services, and addresses written by hand. Pure.
// Models the plugins `kubernetes`, `hosts` and `log`; leaves out all others, and that CoreDNS does not start with a faulty
// file.
export interface Corefile {
  readonly domains: readonly string[]
  /** Addresses by name. */
  readonly hosts: ReadonlyMap<string, string>
  /** True if it passes questions about other names on. */
  readonly forwards: boolean
  /** True if it writes each query to its log. */
  readonly logs: boolean
}

export function readCorefile(text: string): Corefile {
  const domains: string[] = []
  const hosts = new Map<string, string>()
  let isHosts = false
  let forwards = false
  let logs = false
  for (const line of text.split('\n')) {
    const [first = '', ...rest] = line.replace(/#.*/, '').trim().split(/\s+/)
    if (first === 'kubernetes')
      domains.push(...rest.filter((word) => word !== '{' && !word.endsWith('.arpa')).map(plain))
    else if (first === 'forward') forwards = true
    else if (first === 'log') logs = true
    else if (first === 'hosts') isHosts = true
    else if (first === '}') isHosts = false
    else if (isHosts && /^[\d.]+$/.test(first)) for (const name of rest) hosts.set(plain(name), first)
  }
  return { domains, hosts, forwards, logs }
}

const plain = (name: string): string => name.toLowerCase().replace(/\.$/, '')

/** The configuration for nodes that answer DNS queries themselves. */
export const NO_COREFILE = readCorefile('kubernetes cluster.local\nforward . /etc/resolv.conf')

/** A name server outside the cluster knows only public names. */
export const UPSTREAM = readCorefile('forward .')
