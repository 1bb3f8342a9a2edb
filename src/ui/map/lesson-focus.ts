// The items that the current lesson step focuses on. All other items lose their colour.

import type { StageView } from '../../session/protocol/views.ts'
import { useMode } from '../store/mode.ts'
import { rememberLast } from '../store/remember-last.ts'
import type { View } from '../store/view.ts'
import { followed, useView } from '../store/view.ts'

/** Ids of processes, members and hosts, and `pods/NAMESPACE/NAME`. */
export type Focus = ReadonlySet<string>

type Known = Pick<StageView, 'processes' | 'nodes' | 'members'>

/** The names that a lesson gives, with their parts: a node's processes, the members of etcd. */
const focusOf = rememberLast(
  (look: readonly string[], processes: Known['processes'], members: Known['members']): Focus => {
    const focus = new Set<string>()
    const all = Object.values(processes)
    for (const name of look) {
      focus.add(name)
      if (name === 'etcd' || members[name] !== undefined) {
        focus.add('etcd')
        for (const id of Object.keys(members)) focus.add(id)
      }
      for (const { id, kind, host } of all) {
        const isMeant =
          host === name ||
          (name === 'control-plane' && kind.startsWith('kube-') && kind !== 'kube-proxy') ||
          (name === 'nodes' && id.includes('/'))
        if (isMeant) focus.add(id)
        // An event in a part of a machine happens on the machine.
        if ((isMeant || id === name) && (id.includes('/') || kind.startsWith('kube-'))) focus.add(host)
      }
    }
    return focus
  },
)

/** Null: nothing is dimmed. */
function focusIn(view: View): Focus | null {
  const { look = [] } = followed(view) ?? {}
  return look.length === 0 ? null : focusOf(look, view.stage.processes, view.stage.members)
}

export function useFocus(): Focus | null {
  const isLab = useMode((mode) => mode.lab)
  const focus = useView(focusIn)
  return isLab ? null : focus
}
