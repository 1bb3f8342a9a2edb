// The records of Pods' data, as papers in kube-apiserver's open line: ConfigMaps, Secrets, claims, volumes and their classes.

import type { ReactNode } from 'react'
import type { ContentsView, PodView, Subject } from '../../../session/protocol/views.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useLateTexts, useTexts } from '../../i18n/use-texts.ts'
import type { Rect } from '../layout/geometry.ts'
import { namesOf } from '../pods/pods.tsx'
import { Box } from './box.tsx'

/** A paper has room for so many keys. */
const MAX_KEYS = 2
/** A provisioner names a volume after the uid of its claim. */
const shortName = (name: string): string => name.replace(/^(pvc-[0-9a-f]{2})[0-9a-f-]{34}$/, '$1…')

interface PapersProps {
  readonly papers: ReadonlyMap<string, Rect>
  readonly contents: ContentsView
  readonly pods: readonly PodView[]
}

export function Papers({ papers, contents, pods }: PapersProps) {
  const texts = useLateTexts().contents
  const { podKind } = useTexts().stage
  const paper = (
    key: string,
    subject: Subject,
    [kind, name]: readonly [string, string],
    said: string,
    look: string,
    body: ReactNode,
  ) => {
    const rect = papers.get(key)
    return rect === undefined ? null : (
      <Box key={key} rect={rect}>
        <DiagramItem subject={subject} name={`${kind} ${name}, ${said}`} className={`data-paper ${look}`}>
          <span>
            <strong>{kind}</strong> <span>{shortName(name)}</span>
          </span>
          {body}
        </DiagramItem>
      </Box>
    )
  }
  const record = (key: string, names: readonly [string, string], first: string, second: string, look = '') =>
    paper(
      key,
      { kind: 'object', key },
      names,
      `${first}, ${second}`,
      look,
      <Lines first={first} second={second} />,
    )
  return (
    <>
      {contents.sources.map(({ key, kind, name, data }) =>
        paper(
          key,
          { kind: 'object', key },
          [kind, name],
          data.map((entry) => entry.join(': ')).join(', '),
          'is-source',
          data.slice(0, MAX_KEYS).map(([entry, value]) => (
            <span key={entry} className="data-entry">
              <code>{entry}:</code>{' '}
              <b className={data.length === 1 && value.length < 4 ? 'is-short' : ''}>{value}</b>
            </span>
          )),
        ),
      )}
      {pods.map((pod) =>
        paper(
          pod.uid,
          { kind: 'pod', uid: pod.uid },
          [podKind, namesOf(pod)[0]],
          `${pod.status}, ${texts.noNode}`,
          'is-pending',
          <Lines first={pod.status} second={texts.noNode} />,
        ),
      )}
      {contents.claims.map(({ key, name, size, phase }) =>
        record(key, ['PVC', name], phase, size, phase === 'Bound' ? '' : 'is-pending'),
      )}
      {contents.volumes.map(({ key, name, size, phase, node }) =>
        record(key, ['PV', name], node === null ? phase : texts.onlyOn(node), size),
      )}
      {contents.storageClasses.map(({ key, name, provisioner }) =>
        paper(
          key,
          { kind: 'object', key },
          ['StorageClass', name],
          provisioner,
          'is-class',
          <span>{provisioner.replace(/^.*\//, '')}</span>,
        ),
      )}
    </>
  )
}

const Lines = ({ first, second }: { readonly first: string; readonly second: string }) => (
  <>
    <span>{second}</span>
    <b>{first}</b>
  </>
)
