// The desired replicas as squares: those that exist, those that wait for a machine, and those that were refused. A quota is a
// frame with a fixed number of places. If all replicas run, no squares are drawn.

import type { ReactNode } from 'react'
import type { OwnerView } from '../../../session/protocol/views.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'

/** `… is forbidden: exceeded quota: fair, requested: pods=1, …` */
const REASON = /forbidden: ([^,]+)/

interface CopiesProps {
  readonly owner: OwnerView
  /** The content to show if no squares are drawn. */
  readonly children: ReactNode
}

export function Copies({ owner: { namespace, kind, name, pods: cast }, children }: CopiesProps) {
  const texts = useTexts().stage.owners
  const pods = useView(({ stage }) => stage.pods)
  const workloads = Object.values(useView(({ stage }) => stage.workloads)).filter(
    (one) => one.namespace === namespace,
  )
  const wanted = workloads.find((one) => one.kind === kind && one.name === name)?.progress?.wanted ?? 0
  const quota = workloads.find(({ maxPods }) => maxPods !== undefined)?.maxPods
  const own = cast
    .flatMap(({ uid }) => pods[uid] ?? [])
    .filter(({ recorded, deleting }) => recorded && !deleting)
  const there = own.filter(({ node }) => node !== null).length
  const waiting = own.length - there
  const missing = Math.max(0, wanted - own.length)
  if (quota === undefined && waiting + missing === 0) return children
  const refusal =
    missing > 0
      ? workloads.find((one) => one.refusal !== undefined && one.owner === `${kind}/${name}`)
      : undefined
  const present = [...Array<string>(there).fill('is-there'), ...Array<string>(waiting).fill('is-waiting')]
  const refused = Array<string>(refusal === undefined ? 0 : missing).fill('is-refused')
  const square = (state: string | undefined, index: number) => (
    <i key={index} className={state}>
      {state === 'is-refused' ? '✕' : null}
    </i>
  )
  return (
    <>
      <small>
        {texts.wants(wanted)}
        {quota === undefined ? null : ` · ${texts.quota(quota)}`}
      </small>
      <span className="copies">
        {quota === undefined ? null : (
          <span className="quota">
            {Array.from({ length: quota }, (_, index) => square(present[index], index))}
          </span>
        )}
        {[...present.slice(quota ?? 0), ...refused].map(square)}
      </span>
      {waiting > 0 ? <small className="is-wrong">{texts.waits}</small> : null}
      {refusal === undefined ? null : (
        <span className="refusal">
          <small>{texts.refused(refusal.kind)}</small>
          <code>{REASON.exec(refusal.refusal ?? '')?.[1] ?? refusal.refusal}</code>
        </span>
      )}
    </>
  )
}
