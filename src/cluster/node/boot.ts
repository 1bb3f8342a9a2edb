// How long a node takes to come back after it is powered on. The lengths are assumed: real nodes without a kernel to
// boot had ready Pods after 13 to 21 s on a busy computer, and a physical server can take minutes. A new cluster
// and a new node start without these delays.
import { milliseconds, seconds } from '../../simulator/micros.ts'

/** From power-on until the kubelet starts. */
export const KUBELET_START_MICROS = seconds(5)
/** From the kubelet's start until it has checked the runtime. It reports `Ready=False` in the meantime. */
export const RUNTIME_CHECK_MICROS = milliseconds(800)
/** From power-on until sandboxes can join the Pod network. Their Pods show `Unknown` in the meantime. */
export const POD_NETWORK_START_MICROS = seconds(13)
