// Images that the user has built and pushed. The machine that pushed an image stores it on behalf of the
// registry, and every runtime checks there before inferring an image from its name. A container of such an
// image behaves like its base image, with the files and command of the build.

import { baseName } from '../../../linux/files/files.ts'
import type { Context } from '../../../simulator/process.ts'
import { processId } from '../../../simulator/process.ts'
import { isKnownProgram } from '../../images/index.ts'
import { listControlPlaneNodes, listNodeNames } from '../../network/addresses.ts'
import type { BuiltImage, ContainerConfig } from './cri.ts'
import type { ContainerRecord, PushedImage } from './store.ts'

/** Every pull searches the nodes, so this limit keeps its cost from growing with the cluster. */
const MAX_NODES_SEARCHED = 15

/** Returns the most recently pushed image with this fully qualified name, if any. */
export function findPushedImage(name: string, context: Context): BuiltImage | undefined {
  let newest: PushedImage | undefined
  for (const host of [
    context.host,
    ...listControlPlaneNodes(context),
    ...listNodeNames(context, MAX_NODES_SEARCHED),
  ]) {
    // Reads the other machine's disk instead of requesting a manifest from the registry. Unlike a real
    // runtime, this one therefore needs no connection or credentials to see a pushed image.
    const disk = context.remoteDisk('containerd', processId(`${host}/containerd`))
    const pushedImage = disk?.pushedImages?.[name]
    if (pushedImage !== undefined && pushedImage.at > (newest?.at ?? -1)) newest = pushedImage
  }
  return newest?.image
}

/**
 * Fills in the container's defaults from the image, following the Kubernetes rules for `command` and `args`.
 */
export function applyImageConfig(config: ContainerConfig, builtImage: BuiltImage): ContainerConfig {
  const command = config.command ?? builtImage.entrypoint
  const args = config.args ?? (config.command === undefined ? builtImage.cmd : undefined)
  const workingDir = config.workingDir ?? builtImage.workingDir
  const name = baseName(command?.[0] ?? args?.[0] ?? '')
  const isScript = builtImage.files.some(
    ([path, entry]) => baseName(path) === name && entry.kind === 'file' && entry.text.startsWith('#!'),
  )
  // The simulation can't run unknown programs, so in that case the image is treated as a generic server.
  const image = name === '' || isKnownProgram(name) || isScript ? builtImage.base : config.image
  return {
    ...config,
    image,
    env: [...builtImage.env, ...(config.env ?? [])],
    ...(command && { command }),
    ...(args && { args }),
    ...(workingDir === '' ? {} : { workingDir }),
  }
}

/**
 * Returns the image that provides the container's programs and files. For a built image, this is its base
 * image.
 */
export const baseImageOf = ({ config, status }: ContainerRecord): string => config?.image ?? status.image
