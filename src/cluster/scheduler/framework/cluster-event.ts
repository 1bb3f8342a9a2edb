// Changes in the cluster, in the terms in which plugins say what may make a Pod schedulable. Models
// framework.ClusterEvent: a resource and the kinds of change to it.
import type { KubeObject, Node, Pod } from '../../api/objects.ts'

export type NodeChange = 'allocatable' | 'labels' | 'taints' | 'condition' | 'annotations'

export type ClusterEvent =
  | { readonly resource: 'node'; readonly action: 'add'; readonly node: Node }
  | {
      readonly resource: 'node'
      readonly action: 'update'
      readonly node: Node
      readonly previous: Node
      readonly changes: readonly NodeChange[]
    }
  /** Separate from the others, because it makes no room. It can only make Pods more evenly spread. */
  | { readonly resource: 'gone-node'; readonly action: 'delete'; readonly node: Node }
  /** A Pod that holds a place on a node came, or went away; `pod` is then what it was. */
  | { readonly resource: 'assigned-pod'; readonly action: 'add' | 'delete'; readonly pod: Pod }
  | {
      readonly resource: 'assigned-pod'
      readonly action: 'update'
      readonly pod: Pod
      readonly previous: Pod
    }
  /** A claim, a volume or a StorageClass came or changed. */
  | { readonly resource: 'storage'; readonly action: 'add' | 'update'; readonly object: KubeObject }
  /** The waiting Pod itself changed. */
  | { readonly resource: 'pod'; readonly action: 'update'; readonly pod: Pod; readonly previous: Pod }

/** A plugin's opinion on whether an event may make a Pod schedulable that it rejected. Models QueueingHintFn. */
export type QueueingHint = 'queue' | 'skip'
