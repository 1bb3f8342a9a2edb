// One row of the rail: its time or its place among parallel paths, its title, its steps and what it opens into.

import { AnimatePresence, useIsPresent } from 'framer-motion'
import * as m from 'framer-motion/m'
import type { CSSProperties } from 'react'
import { VERBS } from '../../../../session/protocol/creation-steps.ts'
import { Button } from '../../../design/controls/button.tsx'
import { formatClockTime } from '../../../design/format-time.ts'
import { stripBackticks, TextWithCode } from '../../../design/sentence.tsx'
import { useTexts, useTranslate } from '../../../i18n/use-texts.ts'
import { request } from '../../../store/backend.ts'
import { prefersReducedMotion } from '../../../store/reduced-motion.ts'
import { formatElapsed } from './format-elapsed.ts'
import { Icon } from './icon.tsx'
import { keepFocus } from './keep-focus.ts'
import { jumpToStep, useIsAtStepZero } from './navigation.ts'
import type { RailRow } from './rail-rows.ts'
import { assignColumns, fillsRow, hasStarted, isActive } from './rail-rows.ts'
import { railTexts } from './rail-texts.ts'

export const INFERRED_MARK = '≈'

const FOLDED = { height: 0, opacity: 0 }
const UNFOLDED = { height: 'auto', opacity: 1 }
const HIDDEN = { opacity: 0 }
const VISIBLE = { opacity: 1 }
const TRANSITION_SECONDS = 0.2

interface Props {
  readonly row: RailRow
}

const indent = (depth = 0): Record<string, number> => ({ '--depth': depth })

export function Row({ row, isCurrent }: Props & { readonly isCurrent: boolean }) {
  const texts = useTexts(railTexts)
  const { type, path, steps } = row
  const isBlocked = (type === 'obstacle' && hasStarted(row)) || steps.some(({ state }) => state === 'blocked')
  const transition = { duration: prefersReducedMotion() ? 0 : TRANSITION_SECONDS }
  return (
    <m.div
      className="rail-item"
      style={indent(row.depth)}
      data-type={type}
      data-current={isCurrent}
      data-active={steps.some(isActive)}
      data-blocked={isBlocked}
      aria-hidden={useIsPresent() ? undefined : true}
      initial={FOLDED}
      animate={UNFOLDED}
      exit={FOLDED}
      transition={transition}
    >
      <AnimatePresence initial={false}>
        {steps.some(isActive) || isBlocked ? (
          <m.i
            className="rail-highlight"
            initial={HIDDEN}
            animate={VISIBLE}
            exit={HIDDEN}
            transition={transition}
          />
        ) : null}
      </AnimatePresence>
      {[...new Set(row.trunks)].map((depth) => (
        <i key={depth} className="rail-trunk" data-own={depth === row.depth} style={indent(depth)} />
      ))}
      {type === 'path' && path?.number === 1 ? (
        <p className="rail-parallel">{texts.parallelPaths(path.count)}</p>
      ) : null}
      <MainLine row={row} />
      {type === undefined || steps.length === 0 ? null : <Details row={row} />}
    </m.div>
  )
}

function MainLine({ row }: Props) {
  const texts = useTexts(railTexts)
  const translate = useTranslate()
  const { type, steps } = row
  const title = translate(row.title)
  const onlyStep = type === undefined || type === 'clock' ? steps.find(fillsRow) : undefined
  if (onlyStep !== undefined)
    return (
      <Button
        ref={keepFocus}
        variant="plain"
        className="rail-row"
        data-step-mark
        aria-current={isActive(onlyStep) ? 'step' : undefined}
        onClick={() => jumpToStep(onlyStep.id)}
      >
        <span className="rail-time">
          {onlyStep.verb === 'wait' ? <Icon name="wait" /> : <Gutter row={row} />}
        </span>{' '}
        <b>{title}</b>
      </Button>
    )
  return (
    <div ref={keepFocus} className="rail-row" data-round={row.id} data-started={hasStarted(row)}>
      <span className="rail-time">
        <Gutter row={row} />
      </span>
      {type === 'more' || type === 'repeat' ? (
        <FoldButton row={row} label={title} />
      ) : (
        <>
          <b title={row.text && stripBackticks(translate(row.text))}>
            <TextWithCode text={title} />
            {row.isInferred ? (
              <span
                className="rail-inferred"
                role="img"
                aria-label={texts.inferred}
                title={texts.inferredNote}
              >
                {INFERRED_MARK}
              </span>
            ) : null}
          </b>
          <Steps row={row} />
        </>
      )}
    </div>
  )
}

function Gutter({ row: { type, path, elapsed } }: Props) {
  const { units } = useTexts().design
  if (type === 'clock') return <Icon name="lanes" />
  if (type === 'path') return <i className="path-number">{path?.number}</i>
  if (elapsed === null) return null
  if (type === undefined) return formatElapsed(elapsed, 0)
  const seconds = Math.round(elapsed / 100_000) / 10
  // The gutter is too narrow for minutes and seconds in words.
  return seconds < 60
    ? units.seconds(seconds < 10 ? seconds : Math.round(seconds))
    : formatClockTime(elapsed, 0)
}

function Details({ row }: Props) {
  const texts = useTexts(railTexts)
  const translate = useTranslate()
  const { type, actor, path, foldLabel, createdPod } = row
  // Within a path, only the heading names its actor, which leaves space for all paths.
  const showsActor = actor != null && (path === null || type === 'path' || type === 'obstacle')
  return (
    <p ref={keepFocus} className="rail-details">
      {showsActor ? (
        <span>
          <TextWithCode text={translate(actor)} />
        </span>
      ) : null}
      {foldLabel == null ? null : <FoldButton row={row} label={translate(foldLabel)} />}
      {createdPod == null ? null : (
        <Button
          variant="plain"
          className="rail-link"
          title={createdPod.key}
          onClick={() => request('explainPod', createdPod.uid)}
        >
          {texts.creationSteps}
          <Icon name="next" />
        </Button>
      )}
    </p>
  )
}

const FoldButton = ({ row, label }: Props & { readonly label: string }) => (
  <Button
    variant="plain"
    className="rail-link"
    aria-expanded={row.isOpen}
    onClick={() => request('toggleRow', row.id)}
  >
    {label}
    <Icon name="next" />
  </Button>
)

function Steps({ row }: Props) {
  const { verbs, stepName } = useTexts().architecture
  const name = useTranslate()(row.text ?? row.title)
  const isAtStepZero = useIsAtStepZero()
  const { steps, type } = row
  const columns = assignColumns(steps)
  // A command can have 60 steps, so Tab moves by rows, and the arrow keys reach the steps in between.
  const tabStop = steps.find(isActive) ?? steps[0]
  return (
    <div className="rail-steps" style={{ '--columns': columns[0] } as CSSProperties}>
      {steps.map((step, index) => {
        const verb = VERBS.find((candidate) => candidate === step.verb)
        const verbLabel = verb === undefined ? '' : verbs[verb]
        const column = columns[index] ?? 1
        const isObstacle =
          type === 'obstacle' && step === steps.at(-1) && (step.state === 'done' || isActive(step))
        const state = isObstacle ? 'blocked' : step.state
        return (
          <Button
            key={step.id}
            variant="plain"
            style={
              { gridColumnEnd: -column, '--gap': (columns[index - 1] ?? column) - column } as CSSProperties
            }
            data-step-mark
            data-verb={verbLabel}
            tabIndex={type === undefined || step === tabStop ? undefined : -1}
            aria-label={step.badge === '' ? `${name} ${verbLabel}` : stepName(step.badge)}
            aria-current={isActive(step) && !isAtStepZero ? 'step' : undefined}
            onClick={() => jumpToStep(step.id)}
          >
            <i
              className={step.badge === '' ? 'rail-dot' : 'rail-badge'}
              data-state={isAtStepZero && state === 'current' ? 'done' : state}
            >
              {step.badge === '' ? state === 'blocked' && <Icon name="cross" /> : <span>{step.badge}</span>}
            </i>
          </Button>
        )
      })}
    </div>
  )
}
