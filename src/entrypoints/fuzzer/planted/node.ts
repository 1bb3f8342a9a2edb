// Bugs that can be planted (deliberately injected) in the kubelet, the CNI plugin and kube-proxy to test the
// fuzzer.
import type { PlantedBug } from './planted-bug.ts'

const node = 'src/cluster/node'

export const nodeBugs: readonly PlantedBug[] = [
  {
    name: 'kubelet-forgets-sandbox',
    description: 'A restarted kubelet ignores running sandboxes and starts duplicates.',
    changes: [
      {
        file: `${node}/kubelet/pods/pod-sources.ts`,
        find: '    else if (runtime.sandboxes.length > 0) state.unclaimedPods.set(uid, runtime)\n',
        replace: '',
      },
    ],
    checks: ['api-deletion', 'pod-runs-once', 'pod-addresses-unique', 'desired-state'],
    profile: 'node',
    seeds: 30,
  },
  {
    name: 'kubelet-lets-pods-run-on',
    description: 'A deleted Pod is reported as terminated while its containers are still running.',
    changes: [
      {
        file: `${node}/kubelet/pods/sync-pod.ts`,
        find: '  if (!(yield* killPod(snapshot, snapshot.graceSeconds))) return RETRY\n',
        replace: '',
      },
    ],
    checks: ['api-deletion'],
    seeds: 5,
  },
  {
    name: 'kubelet-deletes-too-early',
    description: 'The kubelet deletes a Pod from the API before its containers have stopped.',
    changes: [
      {
        file: `${node}/kubelet/pods/pod-reports.ts`,
        find: 'const shouldDelete = worker.isFinished && pod.metadata.deletionTimestamp !== undefined',
        replace: 'const shouldDelete = pod.metadata.deletionTimestamp !== undefined',
      },
    ],
    checks: ['api-deletion'],
    seeds: 5,
  },
  {
    name: 'kubelet-never-reports-again',
    description: 'The kubelet does not retry a failed Pod status update.',
    changes: [
      {
        file: `${node}/kubelet/pods/pod-reports.ts`,
        find: '    context.timer(STATUS_SYNC_PERIOD, retry, { continues: true })\n',
        replace: '    if (retry.uid === "") context.timer(STATUS_SYNC_PERIOD, retry, { continues: true })\n',
      },
    ],
    checks: ['desired-state'],
    seeds: 40,
  },
  {
    name: 'cni-forgets-addresses',
    description: 'The CNI plugin loses its reservations on restart and allocates duplicate IP addresses.',
    changes: [
      {
        file: `${node}/cni/cni.ts`,
        find: "(start.disk as CniState['disk'] | undefined) ?? createEmptyDisk(config)",
        replace:
          "{ ...createEmptyDisk(config), podCIDR: (start.disk as HostLocalState | undefined)?.podCIDR ?? '' }",
      },
    ],
    checks: ['pod-addresses-unique'],
    profile: 'node',
    seeds: 50,
  },
  {
    name: 'kube-proxy-keeps-rules',
    description: 'kube-proxy keeps the rules of a deleted Service.',
    changes: [
      {
        file: `${node}/proxy/kube-proxy.ts`,
        find: 'state.disk.rules.delete(service)\n',
        replace: 'continue\n',
      },
    ],
    checks: ['endpoints-agree'],
    seeds: 20,
  },
  {
    name: 'kube-proxy-misses-endpoints',
    description: 'kube-proxy does not update its rules when an EndpointSlice changes.',
    changes: [
      {
        file: `${node}/proxy/kube-proxy.ts`,
        find: 'else for (const service of indexByService(change.object)) state.pending[service] = change.cause',
        replace:
          "else if (change.type === 'add')\n    for (const service of indexByService(change.object)) state.pending[service] = change.cause",
      },
    ],
    checks: ['endpoints-agree'],
    seeds: 5,
  },
]
