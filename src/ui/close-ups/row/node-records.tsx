// What the records say about each node and its Pods, right above that node.

import { useNodeWords } from '../../cluster-state/node-words.ts'
import { podNames } from '../../cluster-state/pod-names.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { RecordMark } from '../../marks/marks.tsx'
import { useHosts, usePods } from '../frame/cast.ts'
import { useCloseUpTexts } from '../texts.ts'

/** A column has room for so many. */
const MAX_PODS = 2

export const NodeRecords = () => (
  <div className="band-records">
    {useHosts('node').map((host) => (
      <Column key={host} host={host} />
    ))}
  </div>
)

function Column({ host }: { readonly host: string }) {
  const { stage } = useTexts()
  const texts = useCloseUpTexts().records
  const words = useNodeWords(host)
  const pods = usePods().filter(({ node, recorded }) => node === host && recorded)
  if (words?.node === undefined) return <div className="node-records" />
  const isReady = words.node.ready === 'True'
  const state = [...(isReady ? [words.ready] : []), ...words.notes].join(' · ')
  return (
    <div className="node-records">
      <RecordMark kind={texts.node} name={host} className="node-record" label={stage.recordOf(host, state)}>
        <b data-tone={isReady ? 'ok' : 'bad'}>{state}</b>
      </RecordMark>
      {pods.slice(0, MAX_PODS).map((pod) => {
        const isUnready = pod.status === 'Running' && !pod.ready
        return (
          <RecordMark
            key={pod.uid}
            kind={stage.podKind}
            name={podNames(pod).join(' ')}
            className={`pod-record${pods.length === 1 ? ' is-single' : ''}`}
            label={stage.recordOf(pod.name, pod.status)}
          >
            <span>
              <b data-tone={pod.ready && !pod.deleting ? 'ok' : undefined}>{pod.status}</b>{' '}
              {isUnready ? <em data-tone="bad">{texts.notReady}</em> : null}
            </span>
          </RecordMark>
        )
      })}
      {pods.length > MAX_PODS ? <small>{stage.morePods(pods.length - MAX_PODS)}</small> : null}
    </div>
  )
}
