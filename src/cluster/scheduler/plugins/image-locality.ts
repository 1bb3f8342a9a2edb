// Favors nodes that already have the Pod's images, weighted by image size and by the fraction of nodes that
// have each image. Models plugins/imagelocality. As upstream does, it compares names literally and defaults
// the tag to `:latest`.
import { getOwn } from '../../../simulator/json.ts'
import type { Plugin, Snapshot } from '../framework/plugin.ts'
import { MAX_NODE_SCORE } from '../framework/plugin.ts'
import type { PodInfo } from '../framework/pod-info.ts'

const MEBIBYTE = 1024 * 1024
/** Upstream's range of typical image sizes. Smaller images score 0, and larger ones 100. */
const MIN_THRESHOLD = 23 * MEBIBYTE
const MAX_THRESHOLD_PER_CONTAINER = 1000 * MEBIBYTE

interface ImageSpread {
  readonly image: string
  /**
   * The fraction of nodes that have the image. Scaling by it keeps replicas from piling up on the first node
   * that pulled the image.
   */
  readonly spread: number
}

interface ImageLocalityState {
  readonly containerCount: number
  readonly podImages: readonly ImageSpread[]
}

/** A colon before the last slash belongs to the registry's port, not to a tag. */
export function normalizedImageName(image: string): string {
  return image.lastIndexOf(':') <= image.lastIndexOf('/') ? `${image}:latest` : image
}

/** Maps `sum`, the total of the image sizes in bytes weighted by their spread, to a score from 0 to 100. */
export function calculateImageScore(sum: number, containerCount: number): number {
  const max = MAX_THRESHOLD_PER_CONTAINER * containerCount
  const clampedSum = Math.min(Math.max(sum, MIN_THRESHOLD), max)
  return Math.trunc((MAX_NODE_SCORE * (clampedSum - MIN_THRESHOLD)) / (max - MIN_THRESHOLD))
}

function collectPodImages({ pod }: PodInfo, snapshot: Snapshot): ImageLocalityState {
  const { initContainers } = pod.spec
  const containers =
    initContainers === undefined ? pod.spec.containers : [...initContainers, ...pod.spec.containers]
  const podImages: ImageSpread[] = []
  for (const container of containers) {
    const image = normalizedImageName(container.image ?? '')
    const nodeCount = snapshot.countNodesWithImage(image)
    if (nodeCount > 0) podImages.push({ image, spread: nodeCount / snapshot.nodes.length })
  }
  return { containerCount: containers.length, podImages }
}

export const imageLocality: Plugin<null, ImageLocalityState> = {
  name: 'ImageLocality',
  preScore: (pod, snapshot) => ({ state: collectPodImages(pod, snapshot) }),
  score(_pod, { images }, { containerCount, podImages }) {
    if (podImages.length === 0) return 0
    let sum = 0
    for (const { image, spread } of podImages) sum += Math.trunc((getOwn(images, image) ?? 0) * spread)
    return calculateImageScore(sum, containerCount)
  },
}
