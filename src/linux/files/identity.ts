// The user and groups of a process, and the file permissions that they grant. Models Unix permissions,
// without capabilities.
export interface Identity {
  readonly uid: number
  readonly gid: number
  /** Includes the primary group. */
  readonly groups: readonly number[]
  /** The user name from /etc/passwd. Absent if the user only has a numeric ID. */
  readonly name?: string
}

export const ROOT: Identity = Object.freeze({ uid: 0, gid: 0, groups: Object.freeze([0]), name: 'root' })

export const READ = 4
export const WRITE = 2
export const EXECUTE = 1

export const SETUID = 0o4000
export const SETGID = 0o2000
export const STICKY = 0o1000

/** The owner and group of a file or directory. An absent ID means root. */
export interface Owner {
  readonly uid?: number
  readonly gid?: number
}

export const getNameForId = (id: number, currentUser: Identity = ROOT): string => {
  if (id === 0) return 'root'
  return id === currentUser.uid && currentUser.name !== undefined ? currentUser.name : String(id)
}

export function hasPermission(
  { uid, groups }: Identity,
  { mode, uid: owner = 0, gid: group = 0 }: Owner & { readonly mode: number },
  permission: number,
): boolean {
  if (uid === 0) return true
  // Select the owner, group or other bits of the mode.
  const shift = owner === uid ? 6 : groups.includes(group) ? 3 : 0
  return ((mode >> shift) & permission) !== 0
}
