// A table of students' self-reported progress, for teachers. Unlike a submitted exercise result, a progress
// report can't be verified by replaying it.

import './progress-reports-table.css'
import { renderStaticChildren } from '../../design/static-children.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { PARTS } from '../learning-path/path.ts'
import { PROGRESS_PAGE_PARAMS, usePathUrl } from '../learning-path/path-urls.ts'
import type { ProgressReport } from './progress-report.ts'
import { progressTexts } from './texts.ts'

const renderRow = (report: ProgressReport) => <Row report={report} />

export function ProgressReportsTable({ reports }: { readonly reports: readonly ProgressReport[] }) {
  const texts = useTexts(progressTexts).reportsTable
  if (reports.length === 0) return null
  return (
    <section className="progress-reports" aria-label={texts.title}>
      <h2>{texts.title}</h2>
      <p>{texts.selfReportedNote}</p>
      <table>
        <thead>
          <tr>
            <th>{texts.student}</th>
            <th>{texts.solved}</th>
            <th>{texts.watched}</th>
            {PARTS.map(({ number }) => (
              <th key={number} className="progress-reports-part">
                {texts.part(number)}
              </th>
            ))}
            <th>{texts.day}</th>
          </tr>
        </thead>
        <tbody>{renderStaticChildren(reports.map(renderRow))}</tbody>
      </table>
    </section>
  )
}

function Row({ report: { author, day, total, parts, code, problem } }: { readonly report: ProgressReport }) {
  const texts = useTexts(progressTexts).reportsTable
  const buildUrl = usePathUrl()
  const remark = problem ?? (code === null ? 'noLink' : null)
  return (
    <tr>
      <th scope="row">
        {author === '' ? texts.unnamed : author}
        {remark === null ? null : <small>{texts[remark]}</small>}
      </th>
      <td>{total === null ? null : `${total.solved} / ${total.stops}`}</td>
      <td>{total?.watched}</td>
      {PARTS.map(({ number, stops }, index) => {
        const solved = parts[index]?.solved ?? 0
        return (
          <td key={number} className="progress-reports-part" data-done={solved === stops.length}>
            {solved === 0 ? null : `${solved} / ${stops.length}`}
          </td>
        )
      })}
      <td>
        {day}
        {code === null ? null : (
          <small>
            <a href={`${buildUrl(PROGRESS_PAGE_PARAMS)}#progress=${code}`}>{texts.open}</a>
          </small>
        )}
      </td>
    </tr>
  )
}
