// The Pods behind a Service: which are on its list, and to which the rules of each node lead. Where the two differ, requests
// are lost.

import './backends-table.css'
import type { ServiceBackends } from '../../session/protocol/views.ts'
import { Card } from '../design/controls/card.tsx'
import { useLateTexts } from '../i18n/use-texts.ts'
import { shortened } from './short-names.ts'

/** More columns have no room. */
const MAX_NODES = 4

export function BackendsTable({ backends: { listed, rules } }: { readonly backends: ServiceBackends }) {
  const texts = useLateTexts().serviceRequests
  const nodes = rules.slice(0, MAX_NODES)
  const pods = [...new Set([...listed, ...nodes.flatMap((node) => node.pods)])].sort()
  const isLost = nodes.some((node) => node.pods.some((pod) => !listed.includes(pod)))
  return (
    <Card as="table" className="backends">
      <caption>{isLost ? <strong>{texts.leadsNowhere}</strong> : texts.backends}</caption>
      <thead>
        <tr>
          <th scope="col">{texts.pod}</th>
          <th scope="col" title={texts.listed}>
            {texts.list}
          </th>
          {nodes.map(({ node }) => (
            <th key={node} scope="col" title={texts.rulesOf(node)}>
              {node}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {pods.length === 0 ? (
          <tr>
            <td colSpan={2 + nodes.length}>{texts.noPods}</td>
          </tr>
        ) : null}
        {pods.map((pod) => (
          <tr key={pod}>
            <th scope="row" title={pod} className="mono">
              {shortened(pod)}
            </th>
            <Mark yes={listed.includes(pod)} wrong={false} />
            {nodes.map((node) => (
              <Mark key={node.node} yes={node.pods.includes(pod)} wrong={!listed.includes(pod)} />
            ))}
          </tr>
        ))}
      </tbody>
    </Card>
  )
}

interface MarkProps {
  readonly yes: boolean
  /** True if the rule leads to a Pod that is not on the list. */
  readonly wrong: boolean
}

function Mark({ yes, wrong }: MarkProps) {
  const texts = useLateTexts().serviceRequests
  return (
    <td data-look={yes ? (wrong ? 'wrong' : 'yes') : 'no'}>
      <span aria-hidden="true">{yes ? '●' : '–'}</span>
      <span className="visually-hidden">{yes ? texts.leadsThere : texts.doesNot}</span>
    </td>
  )
}
