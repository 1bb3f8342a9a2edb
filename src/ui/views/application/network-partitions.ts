// Finds the nodes that are separated by an injected network partition.

import { useShallow } from 'zustand/react/shallow'
import { useView } from '../../store/view.ts'

/** Returns the nodes across a two-sided partition from `node`. */
export const useUnreachablePeers = (node: string): readonly string[] =>
  useView(
    useShallow(({ diagram }) =>
      Object.values(diagram.faults).flatMap(({ partitionSides = [] }) => {
        const isAffected = partitionSides.some((side) => side.includes(node))
        return isAffected ? partitionSides.filter((side) => !side.includes(node)).flat() : []
      }),
    ),
  )
