// Runs one Pod of each DaemonSet on every eligible node. Models pkg/controller/daemon/daemon_controller.go.

import { deepEqual } from '../../../simulator/json.ts'
import { DAEMON_SETS } from '../../api/groups/apps.ts'
import type { Node } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { NODES, PODS } from '../../api/resources.ts'
import type { Change, ChangeTools, Controller } from '../shared/controller.ts'
import { nodeInformer, podInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'
import {
  onPodChange,
  onWorkloadChange,
  resolveControllerRef,
  splitPodReplacement,
  workloadInformer,
} from '../workload/owners.ts'
import { revisionInformer } from '../workload/revisions.ts'
import { createPlacementCheck } from './placement.ts'

export const daemonSetController: Controller = {
  name: 'daemonset-controller',
  serviceAccount: 'daemon-set-controller',
  component: 'daemonset-controller',
  workers: 2,
  informers: [workloadInformer(DAEMON_SETS), revisionInformer, podInformer, nodeInformer],
  onChange(change, tools) {
    if (change.ref === NODES) onNodeChange(change, tools)
    else if (change.ref === DAEMON_SETS) onWorkloadChange(change, tools)
    else if (change.ref === PODS)
      for (const podChange of splitPodReplacement(change)) onPodChange(DAEMON_SETS, podChange, tools)
    else onRevisionChange(change, tools)
  },
  sync: lazySync('syncDaemonSet'),
}

/** Only deletions matter: this controller writes the revisions, but any client can delete one. */
function onRevisionChange({ type, object }: Change, tools: ChangeTools): void {
  const owner = type === 'delete' ? resolveControllerRef(DAEMON_SETS, object, tools) : undefined
  if (owner !== undefined) tools.enqueue(objectKey(owner))
}

/**
 * Requeues the DaemonSets affected by a new node or by changed labels or taints. Node deletions are ignored,
 * because the subsequent deletion of the node's Pods triggers a sync.
 */
function onNodeChange({ type, object, previous }: Change, tools: ChangeTools): void {
  const node = object as Node
  const oldNode = previous as Node | undefined
  if (type === 'delete') return
  // Most node updates change only the status, and comparing references skips them cheaply.
  if (oldNode?.metadata.labels === node.metadata.labels && oldNode?.spec.taints === node.spec.taints) return
  for (const daemonSet of tools.list(DAEMON_SETS)) {
    const checkPlacement = createPlacementCheck(daemonSet)
    const placement = checkPlacement(node)
    const needsSync =
      oldNode === undefined ? placement.shouldRun : !deepEqual(placement, checkPlacement(oldNode))
    if (needsSync) tools.enqueue(objectKey(daemonSet))
  }
}
