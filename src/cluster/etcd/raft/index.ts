// etcd's Raft as a pure step machine: plain data, and functions that change it in place.
export * from './disk.ts'
export * from './messages.ts'
export * from './raft.ts'
export type { Raft } from './raft-state.ts'
export * from './ready.ts'
export {
  compactionIndex,
  compactLog,
  snapshotCount,
  takeSnapshot,
} from './snapshot.ts'
export { step } from './step.ts'
