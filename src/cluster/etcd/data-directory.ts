// Loads a member's data from the directory named on its command line. Users can restore a snapshot into a
// directory and point etcd at it. A member that runs as a system service always uses the same directory.

import { deepFreeze } from '../../simulator/plain-data.ts'
import type { Context } from '../../simulator/process.ts'
import type { EtcdSnapshotContents } from '../api/etcd-data-file.ts'
import { INITIAL_DATA_ID, parseDataFile } from '../api/etcd-data-file.ts'
import { applyCommand } from './apply.ts'
import type { Command, MemberDisk, MemberState } from './member-state.ts'
import { createMember } from './member-state.ts'
import type { KeyValue } from './messages.ts'
import type { Store } from './mvcc/index.ts'
import { createStoreFromKeyValues, range } from './mvcc/index.ts'
import { setQuota } from './quota.ts'
import { emptyDisk, logIndex, term } from './raft/index.ts'

/**
 * The fields of containerd's disk that etcd reads. The simulated etcd can't read the machine's files, so
 * containerd copies the database file's contents to its own disk.
 */
interface ContainerdDisk {
  /** The contents of the database file. */
  readonly etcdData?: string
  readonly etcdQuota?: number | undefined
}

/** The TTL assigned to every restored lease, which equals the TTL of Kubernetes Events. */
const RESTORED_LEASE_TTL_SECONDS = 3_600

/** A new etcd starts at revision 1. */
const EMPTY_DIRECTORY: EtcdSnapshotContents<KeyValue> = { revision: 1, kvs: [] }

export function openDataDirectory(state: MemberState, context: Context): void {
  const containerdDisk: ContainerdDisk | undefined = context.localDisk('containerd')
  if (containerdDisk?.etcdData === undefined) return
  switchDataDirectory(state, containerdDisk.etcdData, context)
  setQuota(state, containerdDisk.etcdQuota)
}

/**
 * Replaces the store with the contents of the data directory, unless the member already uses that directory. The
 * revision goes back too, unless the restore bumped it. Clients aren't told: a watch that resumes at a later revision
 * just receives nothing until the store gets there.
 */
function switchDataDirectory(state: MemberState, dataFileText: string, context: Context): void {
  const file = parseDataFile<KeyValue>(dataFileText)
  const { dataFileId = INITIAL_DATA_ID, otherDirectories = {} } = state.disk
  if (file === null || file.id === dataFileId) return
  replayLog(state, context)
  const previous = Object.freeze({ revision: state.store.revision, kvs: listKeyValues(state.store) })
  // Save the contents of the directory being left, so that switching back to it finds them again.
  const { [file.id]: saved, ...remainingDirectories } = { ...otherDirectories, [dataFileId]: previous }
  const { revision, kvs } = deepFreeze(saved ?? file.contents ?? EMPTY_DIRECTORY)
  const disk = {
    ...createDiskFromStore(createStoreFromKeyValues(kvs, revision, RESTORED_LEASE_TTL_SECONDS)),
    dataFileId: file.id,
    otherDirectories: remainingDirectories,
  }
  Object.assign(state, createMember(state, { disk, isRestart: true, now: context.now }))
  traceRestore(previous.kvs, kvs, revision, context)
}

/** Applies the committed log entries. Right after startup, the store only reflects the last snapshot. */
function replayLog(state: MemberState, context: Context): void {
  const { snapshot, entries, hardState } = state.disk
  const snapshotIndex = snapshot?.index ?? 0
  const isReplay = true
  for (const { index, data } of entries)
    if (data !== null && index > snapshotIndex && index <= hardState.commit)
      applyCommand(state, data as Command, isReplay, context)
}

function listKeyValues(store: Store): readonly KeyValue[] {
  const result = range(store, { key: '/', end: '\uffff' })
  return result.ok ? result.value.kvs : []
}

function createDiskFromStore(data: Store): MemberDisk {
  const firstEntry = { index: logIndex(1), term: term(1) }
  return {
    ...emptyDisk(),
    hardState: Object.freeze({ term: firstEntry.term, vote: null, commit: firstEntry.index }),
    snapshot: Object.freeze({ ...firstEntry, data }),
    offset: firstEntry.index,
    offsetTerm: firstEntry.term,
  }
}

/** Traces the restore as a delete for each removed key and a put for each restored key. */
function traceRestore(
  previousKvs: readonly KeyValue[],
  kvs: readonly KeyValue[],
  revision: number,
  context: Context,
): void {
  const { cause } = context
  context.cause = context.trace({ type: 'restored', revision })
  const previousValues = new Map(previousKvs.map(({ key, value }) => [key, value]))
  const restoredKeys = new Set(kvs.map(({ key }) => key))
  for (const [key, previous] of previousValues)
    if (!restoredKeys.has(key))
      context.trace({ type: 'storage', revision, key, op: 'delete', object: null, previous })
  for (const { key, value: object, modRevision } of kvs)
    context.trace({
      type: 'storage',
      revision,
      key,
      op: 'put',
      object,
      previous: previousValues.get(key) ?? null,
      modRevision,
    })
  context.cause = cause
}
