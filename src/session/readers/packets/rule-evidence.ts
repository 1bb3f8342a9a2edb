// Builds the evidence (a command and output that explain a packet's hop) for hops that are determined by
// iptables or IPVS rules.

import type { Hop, PacketTraversal } from '../../../cluster/network/datapath/hops.ts'
import type { MachineNetwork } from '../../../cluster/network/datapath/tables.ts'
import { CLUSTER_CIDR } from '../../../cluster/network/datapath/tables.ts'
import type { RuleSet } from '../../../cluster/network/datapath/virtual-servers.ts'
import { addressAndPortOf } from '../../../cluster/network/datapath/virtual-servers.ts'
import { formatSavedRule } from '../../../tools/network/print/iptables.ts'
import { formatVirtualServerRows, IPVS_HEADER } from '../../../tools/network/print/ipvs.ts'
import { getServiceChainName } from '../../../tools/network/rules/iptables-mode.ts'
import { buildIpvsModeChains } from '../../../tools/network/rules/ipvs-mode.ts'
import { buildIptables } from '../../../tools/network/rules/tables.ts'
import type { Evidence } from '../../protocol/packet-evidence.ts'
import { evidenceRow, machineEvidence } from './evidence-rows.ts'

type HopOf<K extends Hop['kind']> = Extract<Hop, { kind: K }>

const writerOf = ({ writer, writtenAt }: RuleSet): Evidence['writer'] => ({ name: writer, at: writtenAt })

interface RuleSearch {
  readonly table?: 'filter'
  /** A regular expression that must have the same meaning in grep and JavaScript. */
  readonly pattern: string
  readonly highlight: string
  /** Selects the rows that determined the hop. Defaults to all matching rows. */
  readonly isDecisive?: (row: string) => boolean
}

function iptablesEvidence(machine: MachineNetwork, rules: RuleSet | undefined, search: RuleSearch): Evidence {
  const { table = 'nat', pattern, highlight, isDecisive = () => true } = search
  const expression = new RegExp(pattern)
  const rows = (buildIptables({ machine, rules: rules ? [rules] : [] }).get(table)?.rules ?? [])
    .map((rule) => formatSavedRule(rule).trimEnd())
    .filter((text) => expression.test(text))
    .map((text) => evidenceRow(text, isDecisive(text), highlight))
  return machineEvidence(
    machine,
    `iptables-save -t ${table} | grep '${pattern}'`,
    rows,
    rules && writerOf(rules),
  )
}

/** A hop doesn't record other connections, so the output is cut before the connection count columns. */
const IPVS_COLUMNS = 48

function ipvsEvidence(
  machine: MachineNetwork,
  { rules, rule }: HopOf<'dnat' | 'no-endpoints'>,
  selectedServer?: string,
): Evidence {
  const service = `${rule.address}:${rule.port}`
  const highlight = selectedServer ?? service
  const rows = [...IPVS_HEADER, ...formatVirtualServerRows(rule, [])].map((text) =>
    evidenceRow(text.slice(0, IPVS_COLUMNS).trimEnd(), text.includes(` ${highlight} `), highlight),
  )
  const command = `ipvsadm -Ln ${rule.protocol === 'UDP' ? '-u' : '-t'} ${service} | cut -c-${IPVS_COLUMNS}`
  return machineEvidence(machine, command, rows, writerOf(rules))
}

export function dnatEvidence(hop: HopOf<'dnat'>, machine: MachineNetwork): Evidence[] {
  const { rules, rule, server, candidates, by } = hop
  const highlight = addressAndPortOf(server)
  if (rules.writer !== 'kube-proxy')
    return [iptablesEvidence(machine, rules, { pattern: `dport ${rule.port} -j DNAT`, highlight })]
  if (machine.proxyMode === 'ipvs') return [ipvsEvidence(machine, hop, highlight)]
  const isLocal = rule.everywhere !== undefined && candidates.length === rule.realServers.length
  const chain = getServiceChainName(isLocal ? 'SVL' : 'SVC', rule)
  const endpoint = getServiceChainName('SEP', rule, highlight)
  const isDecisive = (row: string): boolean =>
    row.includes(chain) && row.endsWith(endpoint) && row.includes('--rcheck') === (by === 'affinity')
  return [
    iptablesEvidence(machine, rules, { pattern: `${rule.name} ->`, highlight, isDecisive }),
    iptablesEvidence(machine, rules, { pattern: `${endpoint}.*DNAT`, highlight }),
  ]
}

export function noEndpointsEvidence(hop: HopOf<'no-endpoints'>, machine: MachineNetwork): Evidence {
  if (machine.proxyMode === 'ipvs') return ipvsEvidence(machine, hop)
  const { rules, rule, failure: outcome } = hop
  return iptablesEvidence(machine, rules, {
    table: 'filter',
    pattern: `${rule.name} has no`,
    highlight: outcome === 'refused' ? 'REJECT' : 'DROP',
    isDecisive: (row) =>
      row.includes(rule.kind === 'NodePort' ? '--dst-type LOCAL' : `-d ${rule.address}/32`),
  })
}

export function ipvsRejectEvidence(machine: MachineNetwork): Evidence {
  const filterTable = buildIpvsModeChains([]).filter
  const rows = filterTable
    .filter(({ target }) => target === 'REJECT')
    .map((rule) => evidenceRow(formatSavedRule(rule).trimEnd(), true, 'REJECT'))
  return machineEvidence(machine, 'iptables-save -t filter | grep REJECT', rows, {
    name: 'kube-proxy',
    at: null,
  })
}

/** The pattern of the rule that marks a connection for masquerading. */
function markPattern({ reason }: HopOf<'snat'>, { rule, server }: HopOf<'dnat'>, isIpvs: boolean): string {
  if (isIpvs) {
    if (rule.kind === 'NodePort') return `nodeport ${rule.protocol}.*MARK-MASQ`
    return `${rule.kind === 'ClusterIP' ? 'cluster ip' : 'external'}.*MARK-MASQ`
  }
  if (reason === 'hairpin') return `${getServiceChainName('SEP', rule, addressAndPortOf(server))}.*MARK-MASQ`
  return `${rule.name} ${reason === 'external' ? 'external' : 'cluster IP'}.*MARK-MASQ`
}

export function snatEvidence(hop: HopOf<'snat'>, { machine, hops }: PacketTraversal): Evidence[] {
  const dnat = hops.find((candidate) => candidate.kind === 'dnat')
  const masquerade = (pattern: string): Evidence =>
    iptablesEvidence(machine, dnat?.rules, { pattern, highlight: 'MASQUERADE' })
  if (machine.bridge === 'docker0')
    return [{ ...masquerade('MASQUERADE'), writer: { name: 'dockerd', at: null } }]
  if (dnat === undefined || hop.reason === 'egress')
    return [
      {
        ...masquerade(`POSTRTG -s ${CLUSTER_CIDR}.*MASQUERADE`),
        writer: { name: 'flanneld', at: machine.leasedAt },
      },
    ]
  if (dnat.rules.writer !== 'kube-proxy') return [masquerade('HOSTPORT.*MASQUERADE')]
  const isIpvs = machine.proxyMode === 'ipvs'
  if (isIpvs && hop.reason === 'hairpin') return [masquerade('hairpin')]
  const mark = iptablesEvidence(machine, dnat.rules, {
    pattern: markPattern(hop, dnat, isIpvs),
    highlight: 'KUBE-MARK-MASQ',
  })
  return [mark, masquerade('requiring SNAT')].filter(({ rows }) => rows.length > 0)
}
