// React Flow's handles on a node. Edges need them, but they are invisible, because the page draws its own paths.

import type { Node } from '@xyflow/react'
import { Handle, Position } from '@xyflow/react'

/** A node that stands for the process, member, host or Service of this id. */
export type ProcessNode = Node<{
  readonly id: string
  /**
   * The amount of detail: `open` or `tab` for the boxes on the line, `subject` for etcd's members when the step is about them,
   * `whole`, `records` or `piece` for the line, `stacked` for a program inside its machine.
   */
  readonly look: 'open' | 'tab' | 'subject' | 'whole' | 'records' | 'piece' | 'stacked'
}>

export function Ends() {
  return (
    <>
      <Handle type="source" position={Position.Right} isConnectable={false} className="stage-end" />
      <Handle type="target" position={Position.Left} isConnectable={false} className="stage-end" />
    </>
  )
}
