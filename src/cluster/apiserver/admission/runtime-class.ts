// Refuses a Pod whose RuntimeClass does not exist, and gives others what their class says. The rules arrive later, in `further/`.
import type { Pod } from '../../api/objects.ts'
import { furtherParts } from '../lazy-handlers.ts'
import type { AdmissionPlugin } from './shared/plugin.ts'
import { isPod } from './shared/plugin.ts'

export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  handles(request) {
    if (!isPod(request) || request.operation !== 'CREATE') return false
    const { runtimeClassName, overhead } = (request.object as Pod).spec
    return runtimeClassName !== undefined || overhead !== undefined
  },
  looksAt({ object }) {
    const { runtimeClassName } = (object as Pod).spec
    return runtimeClassName === undefined
      ? undefined
      : { kind: 'runtimeclasses.node.k8s.io', key: runtimeClassName }
  },
  mutate: (request, found) => furtherParts().admitByRuntimeClass(request, found),
}
