// The report's tables, with one row per disruption: the overview, and one finding before and after its fix.

import './tables.css'
import type { ReactNode } from 'react'
import { useEffect, useRef } from 'react'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { stripBackticks } from '../../../../ui/design/sentence.tsx'
import { useSize } from '../../../../ui/design/use-size.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { moveFocus } from '../../../../ui/drawing/diagram/arrow-focus.ts'
import { KindTile } from '../../../../ui/drawing/shapes/kind-icon.tsx'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import { useMode } from '../../../../ui/store/mode.ts'
import type { RehearsalFinding, RehearsalReport } from '../../shared/report.ts'
import { hasFailed } from '../../shared/terms.ts'
import { showFinding } from '../navigation.ts'
import { describeDisruption, reportTexts } from '../texts.ts'
import { compareDisruptions } from './comparison.ts'
import { Impacts } from './impacts.tsx'
import type { Component, Row } from './rows.ts'
import { isCausedBy } from './rows.ts'

/**
 * Column widths in pixels. `fixed` covers the disruption and findings columns, and `component` is the width
 * per component.
 */
const WIDTHS = { fixed: 330, component: 250 }
/** The ratio of the text sizes in presentation mode and outside it. */
const PRESENT_SCALE = 1.45

const STATUS_ICONS: Readonly<Record<Row['status'], string>> = {
  failed: 'M6.800 6.800l6.400 6.400M13.200 6.800l-6.400 6.400',
  degraded: 'M10 5.500v5.200M10 14.300v.1',
  unknown: 'M7.400 7.600a2.600 2.600 0 1 1 3.900 2.200c-.9.500-1.300 1-1.300 1.700M10 14.600v.1',
  passed: 'm5.800 10.300 3 3 5.400-6.300',
  open: '',
}

/** A table that is a single tab stop. The arrow keys move between its buttons. */
function Table({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  const tableRef = useRef<HTMLTableElement>(null)
  const setTabStop = (target: Element | null): void => {
    const items = [...(tableRef.current?.querySelectorAll<HTMLElement>('[data-stage-item]') ?? [])]
    const tabStop =
      items.find((item) => item === target) ?? items.find((item) => item.tabIndex === 0) ?? items[0]
    for (const item of items) item.tabIndex = item === tabStop ? 0 : -1
  }
  useEffect(() => setTabStop(null))
  return (
    <table
      ref={tableRef}
      className="rehearsal-table"
      aria-label={label}
      onFocus={({ target }) => setTabStop(target)}
      onKeyDown={(event) => moveFocus(event.nativeEvent, event.currentTarget)}
    >
      {children}
    </table>
  )
}

function DisruptionHeader({ row }: { readonly row: Row }) {
  const texts = useTexts(reportTexts)
  const failures = row.runs.filter(hasFailed).length
  return (
    <th scope="row">
      <div className="rehearsal-disruption" data-status={row.status}>
        <svg viewBox="0 0 20 20" role="img">
          <title>{texts.statuses[row.status]}</title>
          <circle cx="10" cy="10" r="9.300" />
          <path d={STATUS_ICONS[row.status]} />
        </svg>
        <span>
          <WholeWords>{describeDisruption(row, texts)}</WholeWords>
          {failures > 0 && failures < row.runs.length ? (
            <small>{texts.failsInRuns(failures, row.runs.length)}</small>
          ) : null}
        </span>
      </div>
    </th>
  )
}

function ComponentHeader({ component: { kind, name, replicas } }: { readonly component: Component }) {
  const texts = useTexts(reportTexts)
  return (
    <th scope="col">
      <div className="rehearsal-component">
        <KindTile kind={kind} />
        <span>
          {name} <small>{replicas === null ? kind : `${kind} · ${texts.replicas(replicas)}`}</small>
        </span>
      </div>
    </th>
  )
}

function FindingLinks({
  row: { worstRun },
  findings,
}: {
  readonly row: Row
  readonly findings: readonly RehearsalFinding[]
}) {
  const texts = useTexts(reportTexts)
  const translate = useTranslate()
  return findings.map((finding, index) =>
    worstRun !== null && isCausedBy(worstRun, finding) ? (
      <Button
        key={finding.id}
        variant="plain"
        className="report-number"
        data-stage-item=""
        tabIndex={-1}
        aria-label={texts.finding(index + 1, findings.length)}
        title={stripBackticks(translate(finding.title))}
        onClick={() => showFinding(finding)}
      >
        {index + 1}
      </Button>
    ) : null,
  )
}

interface OverviewProps {
  readonly report: RehearsalReport
  readonly components: readonly Component[]
  readonly rows: readonly Row[]
}

/** Each component gets a column if they all fit. Otherwise one column names the affected components. */
export function OverviewTable({ report, components, rows }: OverviewProps) {
  const texts = useTexts(reportTexts)
  const cardRef = useRef<HTMLDivElement>(null)
  const scale = useMode(({ present }) => (present ? PRESENT_SCALE : 1))
  const width = (useSize(cardRef)?.width ?? 0) / scale
  const hasColumns = WIDTHS.fixed + components.length * WIDTHS.component <= width
  const columns = hasColumns ? components.map((component) => [component]) : [components]
  const hasFindings = report.findings.length > 0
  return (
    <div ref={cardRef} className="rehearsal-card">
      <Table label={texts.table}>
        <thead>
          <tr>
            <th scope="col">{texts.disruption}</th>
            {hasColumns || components.length === 1 ? (
              components.map((component) => <ComponentHeader key={component.key} component={component} />)
            ) : (
              <th scope="col">{texts.impact}</th>
            )}
            {hasFindings ? <th scope="col">{texts.findings}</th> : null}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key}>
              <DisruptionHeader row={row} />
              {columns.map((column) => (
                <td key={column[0]?.key ?? ''}>
                  <Impacts report={report} row={row} components={column} />
                </td>
              ))}
              {hasFindings ? (
                <td className="rehearsal-findings">
                  <FindingLinks row={row} findings={report.findings} />
                </td>
              ) : null}
            </tr>
          ))}
        </tbody>
      </Table>
    </div>
  )
}

interface ComparisonProps {
  readonly finding: RehearsalFinding
  /** The application components that the finding affects. */
  readonly components: readonly Component[]
  readonly report: RehearsalReport
  /** The report with the finding's fix applied. */
  readonly fixedReport: RehearsalReport | undefined
}

export function ComparisonTable({ finding, components, report, fixedReport }: ComparisonProps) {
  const texts = useTexts(reportTexts)
  const name = components.length === 1 ? components[0]?.name : undefined
  const headings = fixedReport === undefined ? [texts.impact] : [texts.before, texts.after]
  return (
    <div className="rehearsal-card" data-compares={fixedReport !== undefined}>
      <Table label={texts.affectedDisruptions}>
        <thead>
          <tr>
            <th scope="col">{texts.disruption}</th>
            {headings.map((heading) => (
              <th key={heading} scope="col">
                {name === undefined ? heading : `${heading} · ${name}`}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {compareDisruptions(finding, components, report, fixedReport).map(({ before, after }) => (
            <tr key={before.key}>
              <th scope="row">
                <WholeWords>{describeDisruption(before, texts)}</WholeWords>
              </th>
              <td data-heading={fixedReport && texts.before}>
                <Impacts report={report} row={before} components={components} />
              </td>
              {fixedReport === undefined ? null : (
                <td data-heading={texts.after}>
                  {after === undefined ? null : (
                    <Impacts report={fixedReport} row={after} components={components} />
                  )}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </Table>
    </div>
  )
}
