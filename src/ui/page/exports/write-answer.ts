// Writes the answer on the screen as Markdown, with placeholders for its secrets.

import { SECRETS_REMAIN } from '../../../session/protocol/calls.ts'
import { call } from '../../store/backend.ts'
import { CallRefused } from '../../store/backend-connection.ts'
import { notify } from '../../store/notices.ts'
import { useSettings } from '../../store/settings.ts'
import { useView } from '../../store/view.ts'
import { formatAnswer } from './answer-markdown.ts'
import { saveFile } from './export-files.ts'
import { namePicture } from './picture-name.ts'
import { buildSharedUrl } from './shared-url.ts'
import { exportTexts } from './texts.ts'

async function findLink(refusal: string): Promise<string | null> {
  // An exercise's link holds a student's result, which has no position.
  if (useView.getState().practice !== null) return null
  try {
    return buildSharedUrl(await call('shareWalkthrough'), null)
  } catch (error) {
    if (!(error instanceof CallRefused && error.code === SECRETS_REMAIN)) throw error
    notify(refusal, { severity: 'info' })
    return null
  }
}

/** @throws if the answer has left the screen */
export async function writeAnswer(): Promise<string> {
  const { language } = useSettings.getState()
  const texts = exportTexts[language].markdown
  const walkthrough = useView.getState().architecture?.walkthrough
  if (walkthrough?.story?.answer == null) throw new Error(texts.noAnswer)
  const { title, host, command } = walkthrough
  const { outline, answer } = walkthrough.story
  const found = answer.clues && (await call('evidence', answer.clues))
  // Escaping would make a secret unrecognizable, so it comes last.
  const redact = (items: readonly string[]) => call('redactTexts', items)
  const [[subject = '', heading = '', summary = '', line = '', output = ''], steps, facts, link] =
    await Promise.all([
      redact([
        command?.line ?? (host === null ? title[language] : `${title[language]} · ${host}`),
        answer.heading[language],
        answer.summary[language],
        ...(found === null ? [] : [found.command, found.output]),
      ]),
      redact(outline.flatMap((step) => (step.state === 'later' ? [] : step.title[language]))),
      redact(
        answer.facts
          .map(({ text }) => text[language])
          .filter((fact) => !answer.summary[language].includes(fact)),
      ),
      findLink(texts.noLink),
    ])
  const evidence = found && { command: line, output }
  const isCommand = command?.line != null
  const isProvisional = answer.isProvisional === true
  return formatAnswer(
    { subject, isCommand, heading, summary, isProvisional, steps, facts, evidence, link },
    language,
  )
}

export function offerAsFile(markdown: string): void {
  const texts = exportTexts[useSettings.getState().language].markdown
  const fileName = `vitrine-${namePicture('session')}.md`
  notify(texts.refused, { actions: [{ label: texts.download, run: () => saveFile(fileName, markdown) }] })
}
