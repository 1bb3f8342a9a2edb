// Pulls images from a registry to a machine. The machine's container runtime holds the image contents, and
// the store of `podman` and `docker` records only their metadata.

import type { PodSandboxConfig } from '../../../cluster/node/runtime/cri.ts'
import type { Run } from '../../../linux/shell/program.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Task } from '../../../simulator/task.ts'
import { CommandFailure } from '../../shared/failure.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../../shared/machine-client.ts'
import type { LocalImage } from './store.ts'
import { addImage, EXIT_CANNOT_RUN, normalizeImageName } from './store.ts'

/** The `PullImage` request requires a sandbox config, but this pull has no Pod. */
const PLACEHOLDER_SANDBOX: PodSandboxConfig = {
  metadata: { name: 'podman', uid: '', namespace: '', attempt: 0 },
  hostname: '',
  labels: {},
  annotations: {},
  hostNetwork: false,
}

/**
 * Pulls an image and adds it to the local store.
 * @throws {CommandFailure} if the image can't be pulled
 */
export function* pullImage({ name: program, streams }: Run, reference: string): Task<LocalImage> {
  const name = normalizeImageName(reference)
  const hasRegistryHost = /^[^/]+[.:][^/]*\//.test(name)
  const qualifiedName = hasRegistryHost ? name : `docker.io/${name.includes('/') ? '' : 'library/'}${name}`
  if (program === 'podman') yield* streams.stderr.write(`Trying to pull ${qualifiedName}...\n`)
  const result = yield* callMachineOrThrow(LOCAL_MACHINE, {
    method: 'Cri',
    call: { method: 'PullImage', image: name, sandboxConfig: PLACEHOLDER_SANDBOX },
  })
  if (!result.ok)
    throw new CommandFailure(
      `Error: unable to copy from source docker://${qualifiedName}: ${result.error.message}\n`,
      EXIT_CANNOT_RUN,
    )
  const { imageRef, sizeBytes } = result.value as { readonly imageRef: string; readonly sizeBytes: number }
  const image: LocalImage = {
    names: [name],
    base: name,
    sizeBytes,
    // The image was pulled rather than built by the user.
    isOwn: false,
    history: [],
    id: imageRef.replace(/^.*sha256:/, ''),
    createdAt: yield* step(({ now }) => now),
    config: { Env: [], WorkingDir: '', User: '', Labels: {}, ExposedPorts: [] },
  }
  yield* addImage(image)
  return image
}
