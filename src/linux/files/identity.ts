// The user and groups of a process, and the rights to files that they give it. Models the permissions of Unix, without
// capabilities.
export interface Identity {
  readonly uid: number
  readonly gid: number
  /** Includes the main group. */
  readonly groups: readonly number[]
  /** The name of a user in /etc/passwd; absent: the user only has numbers. */
  readonly name?: string
}

export const ROOT: Identity = Object.freeze({ uid: 0, gid: 0, groups: Object.freeze([0]), name: 'root' })

export const READ = 4
export const WRITE = 2

/** The owner of an entry, if it isn't root. */
export interface Owner {
  readonly uid?: number
  readonly gid?: number
}

export const nameOfId = (id: number, known: Identity = ROOT): string =>
  id === 0 ? 'root' : id === known.uid && known.name !== undefined ? known.name : String(id)

export function mayDo(
  { uid, groups }: Identity,
  { mode, uid: owner = 0, gid: group = 0 }: Owner & { readonly mode: number },
  right: number,
): boolean {
  if (uid === 0) return true
  const shift = owner === uid ? 6 : groups.includes(group) ? 3 : 0
  return ((mode >> shift) & right) !== 0
}
