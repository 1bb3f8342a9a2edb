// Static Pods come from files of a machine. Its kubelet runs them without an apiserver, and gives the API a copy of each: the mirror.
import type { Pod, Uid } from './objects.ts'

/** Only mirrors have this annotation: the uid of the static Pod. */
export const MIRROR = 'kubernetes.io/config.mirror'
/** Says where a kubelet got the Pod from: `file`. */
export const SOURCE = 'kubernetes.io/config.source'

export const isMirror = ({ metadata }: Pod): boolean => metadata.annotations?.[MIRROR] !== undefined

/** The uid by which the Pod's kubelet and its runtime know it. */
export const uidOnNode = ({ metadata }: Pod): Uid =>
  (metadata.annotations?.[MIRROR] as Uid | undefined) ?? metadata.uid

/** True for the Pod that a kubelet runs, false for its mirror. */
export const isStatic = (pod: Pod): boolean => pod.metadata.annotations?.[SOURCE] === 'file' && !isMirror(pod)
