// The rules that kube-proxy writes in iptables mode, as `iptables-save` prints them: a chain for each Service, and one for each Pod
// behind it.

import type { VirtualServer } from '../../cluster/node/proxy/rules.ts'
import { hashString } from '../../kernel/random.ts'

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** The real names are hashes, too. */
function chainOf(kind: 'SVC' | 'SEP', text: string): string {
  let name = ''
  for (let hash = hashString(text); name.length < 16; hash = hashString(name, hash))
    name += LETTERS[hash % 32]
  return `KUBE-${kind}-${name}`
}

interface Rule {
  readonly chain: string
  readonly comment: string
  readonly target: string
  /** `tcp`. Absent: all. */
  readonly protocol?: string
  /** The address and the port of a request. Absent: the rule is for all requests. */
  readonly address?: string
  readonly port?: number
  /** The probability that the rule matches a request. Absent: it always matches. */
  readonly chance?: number
  /** The options of the target. */
  readonly options?: string
}

function rulesFor({
  name,
  kind,
  address,
  port,
  protocol: upper,
  realServers,
}: VirtualServer): readonly Rule[] {
  const protocol = upper.toLowerCase()
  const service = chainOf('SVC', `${name} ${upper}`)
  if (kind === 'NodePort')
    return [{ chain: 'KUBE-NODEPORTS', comment: name, target: service, protocol, port }]
  const entry = { chain: 'KUBE-SERVICES', comment: `${name} cluster IP`, protocol, address, port }
  if (realServers.length === 0)
    return [{ ...entry, target: 'REJECT', options: ' --reject-with icmp-port-unreachable' }]
  return [
    { ...entry, target: service },
    ...realServers.flatMap((server, index): readonly Rule[] => {
      const place = `${server.address}:${server.port}`
      const pod = chainOf('SEP', `${name} ${place}`)
      const left = realServers.length - index
      return [
        {
          chain: service,
          comment: `${name} -> ${place}`,
          target: pod,
          ...(left === 1 ? {} : { chance: 1 / left }),
        },
        { chain: pod, comment: name, target: 'DNAT', protocol, options: ` --to-destination ${place}` },
      ]
    }),
  ]
}

function savedRule({ chain, comment, target, protocol, address, port, chance, options = '' }: Rule): string {
  const to = address === undefined ? '' : ` -d ${address}/32`
  const [by, match] = protocol === undefined ? ['', ''] : [` -p ${protocol}`, ` -m ${protocol}`]
  const at = port === undefined ? '' : ` --dport ${port}`
  const share = chance === undefined ? '' : ` -m statistic --mode random --probability ${chance.toFixed(11)}`
  return `-A ${chain}${to}${by} -m comment --comment "${comment}"${match}${at}${share} -j ${target}${options}`
}

export const savedRules = (rules: readonly VirtualServer[]): string =>
  ['*nat', ...rules.flatMap(rulesFor).map(savedRule), 'COMMIT', ''].join('\n')

const BUILT_IN = ['INPUT', 'FORWARD', 'OUTPUT']

/** The same rules as `iptables -S` lists them: the commands that would make them. */
export function ruleCommands(servers: readonly VirtualServer[]): string {
  const rules = servers.flatMap(rulesFor)
  const chains = [...new Set(rules.map(({ chain }) => `-N ${chain}`))]
  return [...BUILT_IN.map((chain) => `-P ${chain} ACCEPT`), ...chains, ...rules.map(savedRule), ''].join('\n')
}

const ANYWHERE = '0.0.0.0/0'

/** The same rules as `iptables -L -n` lists them, by their chains. */
export function chainsText(rules: readonly VirtualServer[]): string {
  const chains = new Map<string, string[]>(BUILT_IN.map((name) => [name, []]))
  for (const { chain, comment, target, protocol = 'all', address = ANYWHERE, port } of rules.flatMap(
    rulesFor,
  )) {
    const where = `${target.padEnd(10)} ${protocol.padEnd(4)} --  ${ANYWHERE.padEnd(20)} ${address.padEnd(20)}`
    const at = port === undefined ? '' : ` ${protocol} dpt:${port}`
    chains.set(chain, [...(chains.get(chain) ?? []), `${where} /* ${comment} */${at}\n`])
  }
  return [...chains]
    .map(([name, lines]) => {
      const state = /^KUBE/.test(name) ? '1 references' : 'policy ACCEPT'
      return `Chain ${name} (${state})\ntarget     prot opt source               destination         \n${lines.join('')}`
    })
    .join('\n')
}
