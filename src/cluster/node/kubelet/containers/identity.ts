// Resolves a container's user and groups from the container and Pod security contexts. Models upstream's
// verifyRunAsNonRoot and determineEffectiveSecurityContext (pkg/securitycontext).

import type { Identity } from '../../../../linux/files/identity.ts'
import type { Task } from '../../../../simulator/task.ts'
import type { Container, Pod } from '../../../api/objects.ts'
import { readClusterProfile } from '../../../api/profile.ts'
import { isUnprivilegedNginx, runsAsRoot } from '../../../images/index.ts'

interface ContainerIdentity {
  /** Undefined if the image's default user applies. */
  readonly user: Identity | undefined
  readonly fsGroup: number | undefined
}

/** The `USER` of `nginxinc/nginx-unprivileged`. Other images' non-root users are not modeled. */
const NGINX_UID = 101

export function resolveContainerIdentity({ spec }: Pod, container: Container): ContainerIdentity {
  const { securityContext: containerSecurity = {} } = container
  const { securityContext: podSecurity = {} } = spec
  const imageUid = isUnprivilegedNginx(container.image ?? '') ? NGINX_UID : undefined
  const uid = containerSecurity.runAsUser ?? podSecurity.runAsUser ?? imageUid
  const gid = containerSecurity.runAsGroup ?? podSecurity.runAsGroup
  const { fsGroup, supplementalGroups = [] } = podSecurity
  if (uid === undefined && gid === undefined && fsGroup === undefined && supplementalGroups.length === 0)
    return { user: undefined, fsGroup }
  const isImageUser = imageUid !== undefined && uid === imageUid
  const primaryGid = gid ?? (isImageUser ? imageUid : 0)
  const extraGroups = fsGroup === undefined ? supplementalGroups : [fsGroup, ...supplementalGroups]
  const groups = [...new Set([primaryGid, ...extraGroups])].sort((a, b) => a - b)
  const user = { uid: uid ?? 0, gid: primaryGid, groups }
  // Only the users in the image's /etc/passwd have a name.
  if (isImageUser) return { user: { ...user, name: 'nginx' }, fsGroup }
  return { user: user.uid === 0 ? { ...user, name: 'root' } : user, fsGroup }
}

/** Returns an error message if the container violates `runAsNonRoot`, or an empty string if it can start. */
export function* verifyRunAsNonRoot(pod: Pod, container: Container): Task<string> {
  const { securityContext: containerSecurity = {}, image = '', name } = container
  const { securityContext: podSecurity = {} } = pod.spec
  if ((containerSecurity.runAsNonRoot ?? podSecurity.runAsNonRoot) !== true) return ''
  const uid = containerSecurity.runAsUser ?? podSecurity.runAsUser
  const containerRef = `(pod: "${pod.metadata.name}_${pod.metadata.namespace}(${pod.metadata.uid})", container: ${name})`
  if (uid === 0) return `container's runAsUser breaks non-root policy ${containerRef}`
  if (uid !== undefined || !runsAsRoot(image)) return ''
  // A stub stands in for an image whose user is unknown.
  const { stubs } = yield* readClusterProfile()
  return stubs === undefined ? `container has runAsNonRoot and image will run as root ${containerRef}` : ''
}
