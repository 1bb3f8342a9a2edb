// The shapes that hold a fact: a sheet on the teal band, a Pod in a machine, a machine, or a plain box for an
// expected value and for something outside the cluster.

import type { ReactNode } from 'react'
import type { Conflict, Fact, FactText } from '../../../session/protocol/views.ts'
import { shortenValue } from '../../../session/shared/quote-value.ts'
import { joinWithWordBreaks } from '../../design/word-breaks.tsx'
import { useTexts, useTranslate } from '../../i18n/use-texts.ts'
import { KindIcon } from '../shapes/kind-icon.tsx'
import { ApiBand, BandName, ControlPlaneFoot } from '../shapes/map.tsx'
import { NodePlate } from '../shapes/node-plate.tsx'
import { NodeShape, ObjectShape, PodShape } from '../shapes/shapes.tsx'
import { causeTexts } from './cause-texts.ts'

/** Lets a path or a camel-case name wrap between its words. */
const addBreaks = (name: string) =>
  joinWithWordBreaks(name.split(/(?<=[./])(?=[a-z])|(?<=[a-z]{3})(?=[A-Z][a-z])/))

export function FactLabel({ text }: { readonly text: FactText }) {
  const translate = useTranslate()
  return typeof text === 'string' ? <code>{addBreaks(shortenValue(text))}</code> : translate(text)
}

const Title = ({ icon, name }: { readonly icon?: string | undefined; readonly name: string }) => (
  <strong className="cause-title">
    {icon === undefined ? null : <KindIcon kind={icon} />}
    {name}
  </strong>
)

/** A fact's subject and field. Its value is drawn on top, in the band that both facts share. */
export function FactCard({ fact }: { readonly fact: Fact }) {
  const texts = useTexts(causeTexts)
  const translate = useTranslate()
  const field = (
    <span className="cause-field">
      <FactLabel text={fact.field} />
    </span>
  )
  if (fact.place === 'api') {
    const { kind, name, isMissing = false } = fact.subject
    return (
      <ObjectShape
        className="cause-card"
        kind={name === '' ? texts.allObjects(kind) : kind}
        name={name}
        isWaiting={isMissing}
      >
        {field}
      </ObjectShape>
    )
  }
  const { subject } = fact
  if (subject?.kind === 'pod')
    return (
      <PodShape
        className="cause-card is-pod"
        size="medium"
        appearance={subject.isRunning ? 'running' : subject.machine === null ? 'gone' : 'failed'}
      >
        <Title icon="Pod" name={subject.name} />
        {field}
      </PodShape>
    )
  if (subject?.kind === 'machine') return <div className="cause-card is-machine">{field}</div>
  return (
    <div className="cause-card is-plain">
      <Title name={subject === null ? texts.expected : translate(subject.name)} />
      {field}
    </div>
  )
}

const Machine = ({
  name,
  isPoweredOff = false,
}: {
  readonly name: string
  readonly isPoweredOff?: boolean
}) => (
  <NodeShape className="cause-backdrop" appearance={isPoweredOff ? 'dark' : 'up'}>
    <NodePlate className="cause-plate">
      <Title icon="Node" name={name} />
    </NodePlate>
  </NodeShape>
)

/** A fact in its place on the map, with the name of its band. `children` share that place. */
export function FactPlace({ fact, children }: { readonly fact: Fact; readonly children?: ReactNode }) {
  const subject = fact.place === 'actual' ? fact.subject : undefined
  const machine = subject?.kind === 'machine' ? subject : undefined
  const host = subject?.kind === 'pod' ? subject.machine : (machine?.name ?? null)
  return (
    <div
      className="cause-side"
      data-place={fact.place}
      data-on-machine={host !== null}
      data-powered-off={machine?.isPoweredOff}
    >
      {fact.place === 'expected' ? null : (
        <BandName band={fact.place === 'api' ? 'apiState' : 'actualState'} className="cause-band-name" />
      )}
      {fact.place === 'api' ? (
        <ApiBand className="cause-backdrop">
          <ControlPlaneFoot className="cause-foot" />
        </ApiBand>
      ) : null}
      {host === null ? null : <Machine name={host} isPoweredOff={machine?.isPoweredOff === true} />}
      <FactCard fact={fact} />
      {children}
    </div>
  )
}

const MAX_MACHINES = 3

/** The folded actual state: how many of the affected workload's Pods run on each machine. */
export function RunningPods({ pods }: { readonly pods: Conflict['runningPods'] }) {
  const texts = useTexts(causeTexts)
  if (pods === null || pods.machines.length === 0)
    return (
      <span className="cause-folded-note">
        {pods === null ? texts.notInvolved : texts.noRunningPod(pods.workload)}
      </span>
    )
  const hidden = pods.machines.slice(MAX_MACHINES)
  return (
    <div className="cause-machines">
      {pods.machines.slice(0, MAX_MACHINES).map(({ name, count }) => (
        <NodeShape key={name} className="cause-machine" appearance="up">
          <Title icon="Node" name={name} />
          <PodShape size="medium" appearance="running">
            <strong>
              {pods.workload} × {count}
            </strong>
          </PodShape>
        </NodeShape>
      ))}
      {hidden.length === 0 ? null : (
        <span className="cause-folded-note">
          {texts.moreMachines(
            hidden.reduce((total, { count }) => total + count, 0),
            hidden.length,
          )}
        </span>
      )}
    </div>
  )
}
