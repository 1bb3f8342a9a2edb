// Groups the faults in an item's submenu by what they affect.

import type { AvailableFault } from './menu-state.ts'

const GROUP_NAMES = ['machine', 'network', 'storage', 'containers', 'others'] as const
export type GroupName = (typeof GROUP_NAMES)[number]

const FAULTS_BY_GROUP: Readonly<Partial<Record<GroupName, readonly string[]>>> = {
  machine: [
    'host-down',
    'process-down',
    'process-crash',
    'process-frozen',
    'process-slow',
    'apiserver-overload',
    'clock-skew',
    'certificate-expired',
  ],
  network: [
    'partition',
    'latency',
    'packet-loss',
    'connections-cut',
    'cni-failing',
    'vxlan-blocked',
    'flanneld-down',
    'br-netfilter-off',
    'watch-event-lost',
    'message-dropped',
    'message-duplication',
    'message-reordering',
  ],
  storage: ['node-memory-pressure', 'node-disk-pressure', 'disk-slow', 'disk-full', 'disk-lost'],
  containers: ['container-crash', 'container-oom', 'probe-failing', 'image-pull-failing', 'image-pull-slow'],
}

const findGroup = (fault: string): GroupName =>
  GROUP_NAMES.find((name) => FAULTS_BY_GROUP[name]?.includes(fault)) ?? 'others'

/** Returns the non-empty groups in display order. */
export function groupFaults(
  faults: readonly AvailableFault[],
): readonly (readonly [GroupName, readonly AvailableFault[]])[] {
  return GROUP_NAMES.map(
    (name) => [name, faults.filter(({ entry }) => findGroup(entry.name) === name)] as const,
  ).filter(([, members]) => members.length > 0)
}

/** Returns the first sentence of an English or Chinese text, to summarize a fault's description. */
export const getFirstSentence = (text: string): string =>
  /^.*?[^0-9](?:\.(?=\s|$)|。)/s.exec(text)?.[0] ?? text
