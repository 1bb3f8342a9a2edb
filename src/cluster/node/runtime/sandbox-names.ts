// Reserves names for sandboxes. Models the name index of containerd's internal/cri/server/sandbox_run.go, which keeps two
// calls from making the same sandbox twice.
import type { CriResult, PodSandboxMetadata } from './cri.ts'
import { failure } from './effects.ts'
import type { ContainerdState } from './runtime-state.ts'
import type { ContainerdDisk } from './store.ts'

/** Most Pods have but one sandbox, whose name in the index is the Pod's uid. */
const nameOf = ({ uid, attempt }: PodSandboxMetadata): string => (attempt === 0 ? uid : `${uid}_${attempt}`)

/** The index as a daemon finds it on its disk. */
export function sandboxNames({ sandboxes }: ContainerdDisk): Map<string, string> {
  const names = new Map<string, string>()
  for (const [id, { status }] of sandboxes) names.set(nameOf(status.metadata), id)
  return names
}

/**
 * The error for a sandbox that exists or is being made, as when a restarted kubelet repeats its predecessor's call; null:
 * the name is free. A sandbox that is being made may have no id yet.
 */
export function nameTaken(
  { sandboxNames: names }: ContainerdState,
  metadata: PodSandboxMetadata,
): CriResult | null {
  const id = names.get(nameOf(metadata))
  if (id === undefined) return null
  const name = `${metadata.name}_${metadata.namespace}_${metadata.uid}_${metadata.attempt}`
  return failure(
    'Unknown',
    `failed to reserve sandbox name "${name}": name "${name}" is reserved for "${id}"`,
  )
}

/** `id` is empty as long as the sandbox has none. */
export const nameSandbox = (state: ContainerdState, metadata: PodSandboxMetadata, id: string): void =>
  void state.sandboxNames.set(nameOf(metadata), id)

export const releaseName = (state: ContainerdState, metadata: PodSandboxMetadata): void =>
  void state.sandboxNames.delete(nameOf(metadata))
