// The records of Pods' data in the open band: ConfigMaps, Secrets, claims, volumes and their classes.

import type { ReactNode } from 'react'
import type { ContentsView } from '../../../session/protocol/views.ts'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { RecordMark } from '../../marks/marks.tsx'
import { usePods } from '../frame/cast.ts'
import { Pod } from '../frame/pods.tsx'
import { useRoom } from '../frame/room.ts'

/** A sheet has room for so many keys. */
const MAX_KEYS = 2
/** In em. */
const MIN_SHEET = 10

/** A provisioner names a volume after the uid of its claim. */
const shortName = (name: string): string => name.replace(/^(pvc-[0-9a-f]{2})[0-9a-f-]{34}$/, '$1…')

/** From left to right: sources, Pods that wait for a node, claims, volumes and classes. Those without room are the last. */
export function Records({
  contents: { sources, claims, volumes, storageClasses },
}: {
  readonly contents: ContentsView
}) {
  const texts = useLateTexts().contents
  const waiting = usePods().filter(({ node }) => node === null)
  const room = Math.floor(useRoom().width / MIN_SHEET)
  const sheet = (
    key: string,
    kind: string,
    name: string,
    said: string,
    body: ReactNode,
    isWaiting = false,
  ) => (
    <RecordMark
      key={key}
      item={{ subject: { kind: 'object', key }, name: `${kind} ${name}, ${said}` }}
      kind={kind}
      name={shortName(name)}
      isWaiting={isWaiting}
      className="data-record"
    >
      {body}
    </RecordMark>
  )
  const sheets = [
    ...sources.map(({ key, kind, name, data }) =>
      sheet(
        key,
        kind,
        name,
        data.map((entry) => entry.join(': ')).join(', '),
        data.slice(0, MAX_KEYS).map(([entry, value]) => (
          <span key={entry} className="data-entry">
            <code>{entry}:</code> <b data-short={data.length === 1 && value.length < 4}>{value}</b>
          </span>
        )),
      ),
    ),
    ...waiting
      .slice(0, 1)
      .map((pod) => <Pod key={pod.uid} pod={pod} size="medium" className="data-record" />),
    ...claims.map(({ key, name, size, phase }) =>
      sheet(
        key,
        'PVC',
        name,
        `${phase}, ${size}`,
        <b data-tone={phase === 'Bound' ? 'ok' : 'now'}>{`${phase} · ${size}`}</b>,
        phase !== 'Bound',
      ),
    ),
    ...volumes.map(({ key, name, size, phase, node }) => {
      const where = node === null ? phase : texts.onlyOn(node)
      return sheet(key, 'PV', name, `${where}, ${size}`, <b>{`${size} · ${where}`}</b>)
    }),
    ...storageClasses
      .filter(({ key }) => claims.some(({ storageClass }) => storageClass === key))
      .map(({ key, name, provisioner }) =>
        sheet(key, 'StorageClass', name, provisioner, <span>{provisioner.replace(/^.*\//, '')}</span>),
      ),
  ]
  return <div className="band-records data-records">{sheets.slice(0, room)}</div>
}
