// Programs that only a few images contain. The backend, which hosts the simulation, loads their code on
// demand. All of them are registered as `long` programs, which run as tasks and can wait.

import { lazyPrograms } from '../../linux/shell/lazy-programs.ts'
import { LAZY_PROGRAMS } from '../../linux/shell/programs/lazy.ts'

/** The backend supplies kubectl, because the cluster code must not import the command-line tools. */
export const IMAGE_PROGRAM_STUBS = lazyPrograms(LAZY_PROGRAMS, {
  quick: [],
  long: ['kubectl'],
})

/** The programs that print network tables. They also require the machine simulation code. */
const NETWORK_TOOL_NAMES =
  'bridge conntrack ifconfig ip iptables iptables-save ipvsadm nft route tcpdump'.split(' ')

export const NETWORK_TOOL_STUBS = lazyPrograms(LAZY_PROGRAMS, { quick: [], long: NETWORK_TOOL_NAMES })
