// Renders the etcd log as a table with a row for each member and a column for each entry index. The footer
// counts the members that have each entry. A `stale` entry conflicts with the leader's log.

import type { EntryPayload, EtcdLogView, LogColumn, LogMember } from '../../../../session/protocol/views.ts'
import { classNames } from '../../../design/class-names.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { isDown, MemberHeader } from './member-header.tsx'
import type { EtcdLogTexts } from './texts.ts'
import { etcdLogTexts } from './texts.ts'

interface Props {
  readonly log: EtcdLogView
  /** The columns that fit. */
  readonly columns: readonly LogColumn[]
}

/** The number of entries between a column and the one before it. */
const countSkippedBefore = (columns: readonly LogColumn[], position: number): number =>
  position === 0 ? 0 : (columns[position]?.index ?? 0) - (columns[position - 1]?.index ?? 0) - 1

function getMemberAppearance(member: LogMember): string {
  if (isDown(member)) return 'down'
  if (member.state !== 'running') return member.state
  return member.role === 'pre-candidate' ? 'candidate' : member.role
}

export function LogTable({ log, columns }: Props) {
  const texts = useTexts(etcdLogTexts)
  const subjectClass = useSubjectClass()
  return (
    <table className="etcd-table" aria-label={texts.table}>
      <thead className="visually-hidden">
        <tr>
          <th scope="col">{texts.member}</th>
          {columns.map(({ index }, position) => (
            <th key={index} scope="col">
              {texts.entry(index)}
              {countSkippedBefore(columns, position) > 0
                ? `, ${texts.skipped(countSkippedBefore(columns, position))}`
                : ''}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {log.members.map((member, row) => (
          <tr
            key={member.id}
            className={classNames('etcd-row', subjectClass('member', member.id, getMemberAppearance(member)))}
            data-look={getMemberAppearance(member)}
          >
            <MemberHeader member={member} log={log} />
            {columns.map((column, position) => (
              <td key={column.index} data-after-gap={countSkippedBefore(columns, position) > 0}>
                <Cell column={column} row={row} entriesBehind={column.index - member.lastIndex} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        <ReplicationCounts log={log} columns={columns} />
      </tfoot>
    </table>
  )
}

/**
 * The uninformative parts of names, by kind. Control plane Leases share a prefix, and an Event's name ends
 * with a timestamp.
 */
const NAME_NOISE_PATTERNS: Readonly<Record<string, RegExp>> = { Lease: /^kube-/, Event: /\.[\da-f]+$/ }

function formatEntry(payload: EntryPayload, texts: EtcdLogTexts): readonly [kind: string, name: string] {
  if (payload.type === 'new-leader') return [texts.noOp, texts.newLeader]
  if (payload.type === 'internal') return ['etcd', payload.op]
  const name = payload.name.replace(NAME_NOISE_PATTERNS[payload.kind] ?? '', '')
  return [payload.type === 'delete' ? texts.deletes(payload.kind) : payload.kind, name]
}

interface CellProps {
  readonly column: LogColumn
  readonly row: number
  /** The number of entries from the end of the member's log to this one. */
  readonly entriesBehind: number
}

function Cell({ column: { index, rank, cells, state }, row, entriesBehind }: CellProps) {
  const texts = useTexts(etcdLogTexts)
  const { term } = useTexts().diagram
  const cell = cells[row]
  // Don't show an entry as missing if it is going to be overwritten.
  if (cell === undefined || (cell.state === 'missing' && state === 'stale')) return null
  if (!('payload' in cell))
    return (
      <div className="etcd-cell" data-state={cell.state}>
        {rank === 0 && entriesBehind > 1 ? <b>{texts.behind(entriesBehind)}</b> : texts.cells[cell.state]}
      </div>
    )
  const [kind, name] = formatEntry(cell.payload, texts)
  return (
    <div className="etcd-cell" data-state={cell.state} title={`${kind} ${name}: ${texts.cells[cell.state]}`}>
      <b className="etcd-index">{index}</b> <span className="etcd-term">{term(cell.term)}</span>{' '}
      <span className="etcd-entry-content">
        <span>{kind}</span> <b>{name}</b>
      </span>{' '}
      <span className={cell.state === 'stale' ? 'etcd-entry-status' : 'visually-hidden'}>
        {texts.cells[cell.state]}
      </span>
    </div>
  )
}

function ReplicationCounts({ log, columns }: Props) {
  const texts = useTexts(etcdLogTexts)
  const subjectClass = useSubjectClass()('commit')
  const isStuck = log.availability === 'no-majority' || log.availability === 'electing'
  return (
    <tr className="etcd-counts">
      <th scope="row">
        <b>{texts.replicatedOn}</b> <span>{texts.quorum(log.quorum)}</span>
      </th>
      {columns.map(({ index, rank, persistedCount, state }) => (
        <td
          key={index}
          className={rank === 0 ? subjectClass : undefined}
          data-tone={state === 'committed' ? 'calm' : isStuck || state === 'stale' ? 'bad' : 'now'}
        >
          <b>{texts.count(persistedCount, log.members.length)}</b> <span>{texts.cells[state]}</span>
        </td>
      ))}
    </tr>
  )
}
