// Docker's machine beside the grid, with a monolith whose parts stand level with the Services of the same names.

import type { Side } from './grid.ts'
import type { Scene } from './scene.ts'

/** @param levelOf the height of the line that has this name */
export function sideOf(
  scene: Scene,
  width: number,
  { label, edge }: { readonly label: { readonly height: number }; readonly edge: number },
  levelOf: (name: string) => number | undefined,
): Side | null {
  const [[name, parts] = []] = Object.entries(scene.direction?.parts ?? {})
  const host = Object.values(scene.stage.hosts).find(({ role }) => role === 'docker')?.name
  if (name === undefined || parts === undefined || host === undefined) return null
  const box = {
    x: scene.direction?.isDockerAlone ? (scene.width - width) / 2 : 0,
    y: 0,
    width,
    height: scene.height,
  }
  const height = scene.direction?.isDockerAlone ? Math.min(scene.height, 7 * label.height) : scene.height
  const column = { x: box.x + 2 * edge + 10, y: 46, width: width - 3 * edge - 10, height: height - 50 }
  const inset = edge / 2
  const container = {
    x: column.x + inset,
    y: column.y + 34,
    width: column.width - 2 * inset,
    height: column.height - 34 - inset,
  }
  const [from, to] = [
    container.y + label.height * 1.3,
    container.y + container.height - label.height / 2 - inset,
  ]
  const levels = parts.map(levelOf)
  const isLevel = levels.every((level) => level !== undefined && level >= from && level <= to)
  const partHeight = Math.min(label.height, (to - from) / Math.max(1, parts.length - 1) - 4)
  return {
    host,
    name,
    box,
    column,
    container,
    parts: parts.map((part, index) => {
      const centreY = isLevel
        ? (levels[index] ?? 0)
        : from + ((to - from) * index) / Math.max(1, parts.length - 1)
      return {
        name: part,
        box: {
          x: container.x + inset,
          y: centreY - partHeight / 2,
          width: container.width - 2 * inset - 4,
          height: partHeight,
        },
      }
    }),
  }
}
