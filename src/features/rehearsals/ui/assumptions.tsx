// Shows the assumptions of the "Will it survive?" report as a summary below its results table, with a details
// dialog in which the user can change the assumed times.

import { useState } from 'react'
import { Button } from '../../../ui/design/controls/button.tsx'
import { Dialog } from '../../../ui/design/controls/dialog.tsx'
import { Field, Input } from '../../../ui/design/controls/field.tsx'
import { Sentence } from '../../../ui/design/sentence.tsx'
import { useLazyTexts, useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { AssumptionList } from '../../../ui/page/user-files/assumption-list.tsx'
import type { RehearsalReport } from '../shared/report.ts'
import { DEFAULT_SEED_COUNT } from '../shared/terms.ts'
import type { RehearsalSession, RehearsalSettings } from './navigation.ts'
import { rerunRehearsals } from './navigation.ts'
import { reportTexts } from './texts.ts'

const LIMITS: Readonly<Record<keyof RehearsalSettings, { readonly min: number; readonly max: number }>> = {
  startSeconds: { min: 0, max: 600 },
  restartSeconds: { min: 1, max: 600 },
  seeds: { min: 1, max: 5 },
}

interface Props {
  readonly session: RehearsalSession
  readonly report: RehearsalReport
}

export function Assumptions({ session, report }: Props) {
  const texts = useTexts(reportTexts)
  const [isOpen, setOpen] = useState(false)
  const { start, restart } = report.assumedSeconds
  return (
    <>
      <p>
        {start === null ? null : texts.startsIn(start)} {texts.restartsIn(restart)} {texts.anyReplica}{' '}
        <Button variant="link" onClick={() => setOpen(true)}>
          {texts.details}
        </Button>
      </p>
      {isOpen ? (
        <Dialog title={texts.assumptionsTitle} onClose={() => setOpen(false)}>
          <Details session={session} report={report} onDone={() => setOpen(false)} />
        </Dialog>
      ) : null}
    </>
  )
}

function Details({ session: { origin, settings }, report, onDone }: Props & { onDone(): void }) {
  const texts = useTexts(reportTexts)
  const { userFiles } = useLazyTexts()
  const translate = useTranslate()
  const { assumedSeconds, assumptions, loaded } = report
  const machines = loaded?.machines
  // A running cluster has already started its containers and scheduled its Pods, so the start time and seed
  // count only apply to files.
  const hasFiles = 'files' in origin
  const candidateFields: readonly (readonly [keyof RehearsalSettings, number | null])[] = [
    ['startSeconds', hasFiles ? (settings.startSeconds ?? assumedSeconds.start) : null],
    ['restartSeconds', assumedSeconds.restart],
    ['seeds', hasFiles ? (settings.seeds ?? DEFAULT_SEED_COUNT) : null],
  ]
  const fields = candidateFields.flatMap(([name, value]) => (value === null ? [] : { name, value }))
  const submit = (form: FormData): void => {
    onDone()
    rerunRehearsals(Object.fromEntries(fields.map(({ name }) => [name, Number(form.get(name))])))
  }
  return (
    <div className="report-assumptions">
      <form action={submit}>
        {fields.map(({ name, value }) => (
          <Field key={name} isRow>
            {texts[name]}
            <Input type="number" name={name} defaultValue={value} required {...LIMITS[name]} />
          </Field>
        ))}
        <Button variant="primary" type="submit">
          {texts.rehearseAgain}
        </Button>
      </form>
      {assumptions.map(({ title, text }) => (
        <p key={title.en}>
          <b>{translate(title)}</b> <Sentence text={translate(text)} />
        </p>
      ))}
      {loaded === null || machines == null ? null : (
        <AssumptionList assumptions={loaded.assumptions}>
          <li>
            {userFiles.nodeSummary(machines.nodes, machines.nodeCpu, machines.nodeMemory, machines.zones)}
          </li>
        </AssumptionList>
      )}
    </div>
  )
}
