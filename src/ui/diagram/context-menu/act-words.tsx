// "Cut the power", "Delete the Pod": what a natural act is called.

import { useLateTexts, useTranslated } from '../../i18n/use-texts.ts'
import type { NaturalAct } from './natural-acts.ts'

export function ActWords({ act: { name } }: { readonly act: NaturalAct }) {
  const { acts } = useLateTexts().menu
  const translated = useTranslated()
  return typeof name === 'string' ? acts[name] : translated(name)
}
