// The label of the button that heals a fault: "Turn node-2 back on".

import { interpolateTarget } from '../../../../session/shared/names.ts'
import { useTexts, useTranslate } from '../../../i18n/use-texts.ts'
import { useFaultCatalog } from './menu-state.ts'

export function HealLabel({ fault, target }: { readonly fault: string; readonly target: string }) {
  const texts = useTexts().diagram
  const translate = useTranslate()
  const template = useFaultCatalog(({ faults }) => faults.find(({ name }) => name === fault)?.heals ?? null)
  // There is no template until the catalog has loaded, shortly after the page opens.
  if (template === null) return texts.restore(`${fault} ${target}`)
  return translate(interpolateTarget(template, target))
}
