// Lets the user include Secret values and passwords in a link or an export, which omit them by default.

import { useEffect } from 'react'
import { create } from 'zustand'
import { SECRETS_REMAIN } from '../../../session/protocol/calls.ts'
import type { OutgoingOptions } from '../../../session/protocol/outgoing.ts'
import { Checkbox, Field } from '../../design/controls/field.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { call } from '../../store/backend.ts'
import { CallRefused } from '../../store/backend-connection.ts'
import { choiceTexts } from './texts.ts'
import './secrets-choice.css'

const INITIAL_STATE = { hasSecrets: false, isRefused: false, includeSecrets: false }

/** The choice lasts for as long as `SecretsChoice` is displayed. */
const useChoice = create(() => INITIAL_STATE)

export const useIncludesSecrets = (): boolean => useChoice(({ includeSecrets }) => includeSecrets)

/** Makes a call with the user's choice, and offers the choice if the backend can't remove the secrets. */
export async function withSecretsChoice<Result>(
  send: (options: OutgoingOptions) => Promise<Result>,
  includeSecrets = useChoice.getState().includeSecrets,
): Promise<Result> {
  try {
    return await send({ includeSecrets })
  } catch (error) {
    if (error instanceof CallRefused && error.code === SECRETS_REMAIN) useChoice.setState({ isRefused: true })
    throw error
  }
}

/** @param isOnDemand true to appear only after a refusal, even if the session has secrets */
export function SecretsChoice({ isOnDemand = false }: { readonly isOnDemand?: boolean }) {
  const texts = useTexts(choiceTexts)
  const { hasSecrets, isRefused, includeSecrets } = useChoice()
  useEffect(() => {
    if (!isOnDemand)
      call('hasSecrets').then(
        (result) => useChoice.setState({ hasSecrets: result }),
        () => {},
      )
    return () => useChoice.setState(INITIAL_STATE)
  }, [isOnDemand])
  if (!isRefused && (isOnDemand || !hasSecrets)) return null
  const defaultHint = isRefused ? texts.refused : texts.replaced
  return (
    <div className="secrets-choice">
      <Field>
        <Checkbox
          checked={includeSecrets}
          onChange={({ target }) => useChoice.setState({ includeSecrets: target.checked })}
        />{' '}
        {texts.include}
      </Field>
      <span>{includeSecrets ? texts.included : defaultHint}</span>
    </div>
  )
}

/** Replaces the secrets in the text of a picture. */
export async function redactTextNodes(root: Node): Promise<void> {
  if (useChoice.getState().includeSecrets) return
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  const nodes: Node[] = []
  while (walker.nextNode() !== null) nodes.push(walker.currentNode)
  const texts = await call(
    'redactTexts',
    nodes.map(({ nodeValue }) => nodeValue ?? ''),
  )
  for (const [index, node] of nodes.entries())
    if (node.nodeValue !== texts[index]) node.nodeValue = texts[index] ?? ''
}
