// `ipvsadm` and `iptables` print the rules that send requests for a Service to its Pods. kube-proxy writes them, for IPVS or iptables.
import type { VirtualServer } from '../../cluster/network/datapath/virtual-servers.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import { answerOf, HERE } from '../shared/ask-machine.ts'
import { iptables } from './iptables.ts'

function blockOf({
  protocol,
  address,
  port,
  scheduler,
  affinitySeconds,
  realServers,
}: VirtualServer): string {
  const flags = affinitySeconds === null ? '' : ` persistent ${affinitySeconds}`
  const servers = realServers.map(
    (server) => `  -> ${`${server.address}:${server.port}`.padEnd(29)}Masq    1      0          0         \n`,
  )
  return `${protocol}  ${address}:${port} ${scheduler}${flags}\n${servers.join('')}`
}

const ipvsadm: LongProgram = function* ({ args, streams }) {
  if (!args.some((word) => /^-\w*[Ll]|^--list$/.test(word))) {
    yield* streams.stderr.write('the rules belong to kube-proxy here: "ipvsadm -Ln" lists them\n')
    return 1
  }
  const { rules } = yield* answerOf(HERE, { method: 'Rules' })
  const servers = rules.filter(({ scheduler }) => scheduler !== 'random')
  yield* streams.stdout.write(
    `IP Virtual Server version 1.2.1 (size=4096)\nProt LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n${servers.map(blockOf).join('')}`,
  )
  return 0
}

export const RULE_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  ipvsadm,
  iptables,
  'iptables-save': iptables,
}
