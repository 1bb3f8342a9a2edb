// "Copy as Markdown". The copy starts within the click, and the code that writes the answer is loaded meanwhile.

import { copyText } from '../../design/copy-text.ts'

/** Resolves to false if the browser refuses. The user is then offered a file instead. */
export async function copyAnswer(): Promise<boolean> {
  const code = import('./write-answer.ts')
  const markdown = code.then(({ writeAnswer }) => writeAnswer())
  if (await copyText(markdown)) return true
  const { offerAsFile } = await code
  offerAsFile(await markdown)
  return false
}
