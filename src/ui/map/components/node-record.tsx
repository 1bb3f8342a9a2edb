// A card in kube-apiserver's line shows the records of a machine and its Pods, directly above that machine. A sign between the
// two shows that the record is wrong, or that its state is unknown.

import './node-record.css'
import type { NodeProps } from '@xyflow/react'
import { useNodeWords } from '../../cluster-state/node-words.ts'
import { isSystem } from '../../cluster-state/system-pods.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { namesOf } from '../pods/pods.tsx'
import type { ProcessNode } from './edge-handles.tsx'

/** A paper has room for so many. */
const MAX_PODS = 2

export function NodeRecord({ data: { id } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const words = useNodeWords(id)
  const all = useView(({ stage }) => stage.pods)
  if (words?.node === undefined) return null
  const { host, node, notes, ready } = words
  const pods = Object.values(all).filter((pod) => pod.node === id && pod.recorded && !isSystem(pod))
  const isWrong = !host.up && node.ready === 'True'
  const isUnsure = node.ready === 'Unknown'
  return (
    <div className={`node-record${isWrong ? ' is-wrong' : isUnsure ? ' is-unsure' : ''}`}>
      <p>
        <b>{id}</b>
        <span>{node.ready === 'True' ? ready : notes.join(' · ')}</span>
      </p>
      {pods.length === 0 ? <small>{texts.emptyList}</small> : null}
      {pods.slice(0, MAX_PODS).map((pod) => (
        <p key={pod.uid} className={`node-record-pod${pod.ready && !pod.deleting ? ' is-ready' : ''}`}>
          <b>{namesOf(pod)[0]}</b>
          <strong>{pod.status}</strong>
          {pod.status === 'Running' && !pod.ready ? <small>{texts.records.notReady}</small> : null}
        </p>
      ))}
      {pods.length > MAX_PODS ? <small>{texts.morePods(pods.length - MAX_PODS)}</small> : null}
      {isWrong || isUnsure ? (
        <i role="img" aria-label={isWrong ? texts.records.wrong : texts.records.unsure}>
          {isWrong ? '≠' : '?'}
        </i>
      ) : null}
    </div>
  )
}
