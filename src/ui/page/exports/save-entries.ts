// The menu entries that save the current step as an image, copy its answer, and print its walkthrough as a handout.

import { useTexts } from '../../i18n/use-texts.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import { notify } from '../../store/notices.ts'
import { useSettings } from '../../store/settings.ts'
import { useView } from '../../store/view.ts'
import { copyAnswer } from './copy-answer.ts'
import { buildExportContent, getExportFileName, saveFile } from './export-files.ts'
import { hasWalkthrough, isArchitectureShown, namePicture } from './picture-name.ts'
import { exportTexts } from './texts.ts'
import type { ImageFormat } from './view-image.ts'

const IMAGE_FORMATS: readonly ImageFormat[] = ['png', 'svg']

async function saveImage(format: ImageFormat): Promise<void> {
  saveFile(getExportFileName(format, useView.getState().scenario), await buildExportContent(format))
}

async function saveAnswer(): Promise<void> {
  const name = `vitrine-${namePicture('session')}-answer.png`
  const { exportViewImage } = await import('./view-image.ts')
  saveFile(name, await exportViewImage('png', true))
}

async function copyMarkdown(): Promise<void> {
  if (await copyAnswer())
    notify(exportTexts[useSettings.getState().language].markdown.copied, { severity: 'info' })
}

async function printHandout(): Promise<void> {
  const { openHandout } = await import('./handout/handout-dialog.tsx')
  openHandout()
}

const reportError = (error: unknown): void => notify(getErrorMessage(error))

export function useSaveEntries(): readonly { readonly label: string; run(): void }[] {
  const texts = useTexts(exportTexts)
  const images = IMAGE_FORMATS.map((format) => ({
    label: texts.saveAs(format.toUpperCase()),
    run: () => void saveImage(format).catch(reportError),
  }))
  const handout = { label: texts.printHandout, run: () => void printHandout().catch(reportError) }
  const answer = { label: texts.saveAnswer, run: () => void saveAnswer().catch(reportError) }
  const markdown = { label: texts.markdown.copy, run: () => void copyMarkdown().catch(reportError) }
  const isAtAnswer = useView(({ architecture }) => architecture?.walkthrough?.story?.answer != null)
  // Only the Architecture view has the copy from which the answer is drawn.
  const answerEntries = isArchitectureShown() ? [answer, markdown] : [markdown]
  return useView(hasWalkthrough) ? [...images, ...(isAtAnswer ? answerEntries : []), handout] : images
}
