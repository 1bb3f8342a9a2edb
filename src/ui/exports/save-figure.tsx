// Saves the current figure, for a slide.

import { useTexts } from '../i18n/use-texts.ts'
import { notify } from '../store/notices.ts'
import { reasonOf } from '../store/reason-of.ts'
import { useView } from '../store/view.ts'

const FORMATS = ['svg', 'png'] as const

async function save(format: (typeof FORMATS)[number]): Promise<void> {
  const { contentOf, fileNameFor, saveFile } = await import('./export-files.ts')
  saveFile(fileNameFor(format, useView.getState().scenario), await contentOf(format))
}

export function SaveFigure() {
  const texts = useTexts().architecture
  return (
    <p className="save-figure">
      {texts.save}
      {FORMATS.map((format) => (
        <button
          type="button"
          key={format}
          className="framed"
          aria-label={texts.saveAs(format.toUpperCase())}
          onClick={() => save(format).catch((error: unknown) => notify(reasonOf(error)))}
        >
          {format.toUpperCase()}
        </button>
      ))}
    </p>
  )
}
