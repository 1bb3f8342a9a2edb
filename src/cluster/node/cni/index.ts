// The network plugins of a node.
export type { CniConfig } from './cni.ts'
export { cni } from './cni.ts'
