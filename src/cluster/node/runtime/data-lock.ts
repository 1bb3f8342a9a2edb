// MySQL locks its data directory, so a second server on the same volume waits for the first to exit. This is why
// a Deployment with a database needs the Recreate strategy.

import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Behavior } from '../../images/behavior.ts'
import { parseImage } from '../../images/index.ts'
import type { ContainerdDisk, ContainerRecord } from './store.ts'

const DATA_DIRECTORY = /^\/var\/lib\/mysql\/?$/
/** InnoDB retries once a second, 100 times, and then exits. */
const LOCK_WAIT_SECONDS = 100
const LOCK_ERROR = '[ERROR] [InnoDB] Unable to lock ./ibdata1 error: 11'

/** Identifies the directory on the node that a database locks. Undefined for other containers. */
function findLockedDirectory(
  disk: ContainerdDisk,
  { config, status, behavior }: ContainerRecord,
): string | undefined {
  const mount = config?.mounts?.find(({ path }) => DATA_DIRECTORY.test(path))
  if (mount === undefined || behavior.isProgram || behavior.stub !== undefined) return undefined
  return ['mysql', 'mariadb'].includes(parseImage(status.image).name)
    ? `${disk.programs?.directories.get(mount.volume) ?? mount.volume}/${mount.subPath}`
    : undefined
}

function listLockContenders(disk: ContainerdDisk, container: ContainerRecord): readonly ContainerRecord[] {
  const directory = findLockedDirectory(disk, container)
  if (directory === undefined) return []
  return [...disk.containers.values()].filter(
    (other) => other.status.state === 'CONTAINER_RUNNING' && findLockedDirectory(disk, other) === directory,
  )
}

/** Returns the behavior of a container that is about to start and has to wait for the lock, or else null. */
export function waitForDataLock(disk: ContainerdDisk, container: ContainerRecord): Behavior | null {
  const { behavior } = container
  if (behavior.runSeconds !== null || listLockContenders(disk, container).length === 0) return null
  const log = [{ afterSeconds: 1, line: LOCK_ERROR }]
  return deepFreeze({
    ...behavior,
    ports: [],
    runSeconds: LOCK_WAIT_SECONDS,
    exitCode: 1,
    log,
    afterLock: behavior,
  })
}

/** Passes the lock of a container that has exited to one that is waiting for it. */
export function releaseDataLock(disk: ContainerdDisk, exitedId: string): void {
  const exited = disk.containers.get(exitedId)
  // A container with `afterLock` was still waiting, so it never held the lock.
  if (exited === undefined || exited.behavior.afterLock !== undefined) return
  const waiter = listLockContenders(disk, exited).find(({ stopping }) => !stopping)
  const behavior = waiter?.behavior.afterLock
  if (waiter !== undefined && behavior !== undefined)
    disk.containers.set(waiter.status.id, deepFreeze({ ...waiter, behavior, exitsAt: null }))
}
