// To which Pods requests to a Service go, under the words of a lesson.

import { useInspection } from '../../../../ui/store/use-inspection.ts'
import { BackendsTable } from '../../../../ui/visits/backends-table.tsx'

/** @param name `namespace/name` */
export function Backends({ name }: { readonly name: string }) {
  const { inspection } = useInspection({ kind: 'object', key: `services/${name}` })
  return inspection?.kind !== 'object' || inspection.backends === null ? null : (
    <BackendsTable backends={inspection.backends} />
  )
}
