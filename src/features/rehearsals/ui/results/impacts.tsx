// The cells of the report's tables, which describe how a disruption affected the application. Each impact is
// a button that opens its replay.

import { groupBy } from '../../../../session/shared/group-by.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { KindIcon } from '../../../../ui/drawing/shapes/kind-icon.tsx'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import type { RehearsalReport } from '../../shared/report.ts'
import { openReplay } from '../navigation.ts'
import { describeDisruption, reportTexts, useFormatSeconds } from '../texts.ts'
import { findDownDependencies } from './dependencies.ts'
import { buildSparkline } from './request-bars.ts'
import { RequestChart } from './request-chart.tsx'
import type { Availability, Component, ComponentImpact, Effect, Row } from './rows.ts'
import { findAvailability, isSevere } from './rows.ts'

/** The icons of the effects that have no chart, because they aren't measured in requests. */
const EFFECT_ICONS: Partial<Record<Effect, string>> = {
  blocked: 'Node',
  dataLost: 'PersistentVolume',
  pending: 'Pod',
}

/**
 * Returns a function that describes a group of impacts. The impacts must have the same effect and be sorted
 * by descending severity.
 */
function useImpactText(): (impacts: readonly ComponentImpact[], row: Row) => string {
  const { effects, upTo, neverCompletes } = useTexts(reportTexts)
  const formatDuration = useFormatSeconds()
  return (impacts, { kind }) => {
    const { effect = 'errors', seconds = 0 } = impacts[0] ?? {}
    if (effect === 'blocked')
      return neverCompletes[kind === 'drain' || kind === 'upgrade' ? 'drain' : 'rollout']
    if (effect !== 'down' && effect !== 'errors') return effects[effect]
    if (effect === 'errors' && seconds < 1) return effects.briefErrors
    const isUniform = impacts.every((impact) => formatDuration(impact.seconds) === formatDuration(seconds))
    return effects[effect](isUniform ? formatDuration(seconds) : upTo(formatDuration(seconds)))
  }
}

function ImpactFigure({
  impact: { effect, service },
  row,
}: {
  readonly impact: ComponentImpact
  readonly row: Row
}) {
  const isRollout = effect === 'blocked' && (row.kind === 'rollout' || row.kind === 'release')
  return (
    <span className="rehearsal-figure">
      {service === null ? (
        <KindIcon kind={isRollout ? 'Deployment' : (EFFECT_ICONS[effect] ?? 'Pod')} />
      ) : (
        <RequestChart shares={buildSparkline(service)} />
      )}
    </span>
  )
}

interface ReplayButtonProps {
  readonly impact: ComponentImpact
  readonly row: Row
  /** True if the button shows the component's name, and false if it shows the effect. */
  readonly showsName: boolean
}

function ReplayButton({ impact, row, showsName }: ReplayButtonProps) {
  const texts = useTexts(reportTexts)
  const effect = useImpactText()([impact], row)
  const label = texts.cell(impact.component.name, describeDisruption(row, texts), effect)
  return (
    <Button
      variant="plain"
      className={showsName ? 'rehearsal-name' : 'rehearsal-effect'}
      data-stage-item=""
      tabIndex={-1}
      aria-label={label}
      title={texts.replay(label)}
      onClick={() => void openReplay(impact.moment, label)}
    >
      {showsName ? impact.component.name : effect}
    </Button>
  )
}

function Unaffected({
  availability,
  children,
}: {
  readonly availability: Availability | 'at-risk'
  readonly children: string
}) {
  return (
    <div className="rehearsal-impact" data-availability={availability}>
      <span className="rehearsal-figure" />
      <span>{children}</span>
    </div>
  )
}

interface Props {
  readonly report: RehearsalReport
  readonly row: Row
  readonly components: readonly Component[]
}

/**
 * The impacts on `components`, one line per effect. If there are several components, each line names the
 * affected ones.
 */
export function Impacts({ report, row, components }: Props) {
  const texts = useTexts(reportTexts)
  const describeImpacts = useImpactText()
  const { worstRun } = row
  if (worstRun === null) return <Unaffected availability="unmeasured">{texts.statuses.open}</Unaffected>
  const impacts = row.impacts.filter(({ component }) => components.includes(component))
  const showsNames = components.length > 1
  const { application } = report
  const downDependencies =
    application === null || showsNames || impacts.some(({ effect }) => isSevere(effect))
      ? []
      : components.flatMap((component) => findDownDependencies(application, component, worstRun))
  const warning =
    downDependencies.length === 0 ? null : (
      <Unaffected key="dependencies" availability="at-risk">
        {texts.dependenciesDown(downDependencies)}
      </Unaffected>
    )
  if (impacts.length === 0) {
    if (warning !== null) return warning
    const groups = groupBy(components, (component) => findAvailability(report, component, worstRun))
    // Unmeasured components, such as workloads without a Service, are mentioned only if all components are
    // unmeasured.
    if (groups.size > 1) groups.delete('unmeasured')
    const [firstAvailability = 'unmeasured'] = groups.keys()
    const counts = [...groups].map(([availability, { length }]) =>
      texts.availabilityCount(length, texts.availability[availability]),
    )
    const uniformLabel =
      showsNames && firstAvailability === 'available'
        ? texts.allAvailable
        : texts.availability[firstAvailability]
    return (
      <Unaffected availability={groups.has('available') ? 'available' : firstAvailability}>
        {groups.size > 1 ? counts.join(' · ') : uniformLabel}
      </Unaffected>
    )
  }
  const lines = [...groupBy(impacts, ({ effect }) => effect)].map(([effect, group]) => (
    <div key={effect} className="rehearsal-impact" data-severe={isSevere(effect)}>
      {group[0] === undefined ? null : <ImpactFigure impact={group[0]} row={row} />}
      <span>
        {showsNames ? <span className="rehearsal-effect">{describeImpacts(group, row)}</span> : null}
        {group.map((impact) => (
          <ReplayButton key={impact.component.key} impact={impact} row={row} showsName={showsNames} />
        ))}
      </span>
    </div>
  ))
  return [...lines, warning]
}
