// etcd's store as plain data that copies in constant time, its transactions, leases and watchers.
export { failure, type Result, storeErrors } from './errors.ts'
export { forgetClusters } from './forget.ts'
export { grantLease, leaseTTLSeconds, revokeLease } from './lease-ops.ts'
export * from './lessor.ts'
export { applyOptimisticPut } from './optimistic-put.ts'
export { range } from './range.ts'
export {
  changesSince,
  cloneStore,
  compact,
  countChangesSince,
  newStore,
  type Store,
  storeFrom,
} from './store.ts'
export { applyTxn, validateTxn } from './txn.ts'
export * from './watch.ts'
