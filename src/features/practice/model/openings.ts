// The scripts of a page of an exercise, as commands of the session. When the reader opens the page, they begin together, as on the platforms
// for which exercises are written: an author's terminal often shows a loop that waits for the script beside it.

import type { SessionCommand } from '../../../session/commands/commands.ts'
import type { Asset, Exercise, Page, Script } from './format/exercise.ts'

export const scriptCommand = ({ name, text }: Script, files: readonly Asset[] = []): SessionCommand => ({
  do: 'script',
  name,
  text,
  files,
})

export function commandsFor(
  { background, foreground }: Page,
  files: readonly Asset[] = [],
): readonly SessionCommand[] {
  const [first = { name: 'assets', text: '' }, ...others] = background
  const isNeeded = background.length > 0 || files.length > 0
  return [
    ...(isNeeded ? [scriptCommand(first, files)] : []),
    ...others.map((script) => scriptCommand(script)),
    ...(foreground === null
      ? []
      : [{ do: 'kubectl', line: foreground.text.trim(), files: {}, typed: true } as const]),
  ]
}

const INSTALL_GATEWAYS =
  'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/standard-install.yaml > /dev/null; kubectl wait --for=condition=Established crd --all > /dev/null; '

/** Some authors use the kinds of the Gateway API and install them nowhere, because their machine has them. */
function expectsGateways({ intro, steps, assets }: Exercise): boolean {
  const scripts = [intro, ...steps].flatMap((page) => [...page.background, page.foreground])
  return (
    intro.background.some(({ text }) => text.includes('gateway.networking.k8s.io')) &&
    ![...scripts, ...assets].some((one) => /gateway-api|gateway-fabric/.test(one?.text ?? ''))
  )
}

/** The first page also copies the exercise's files. */
export function openingOf(exercise: Exercise): readonly SessionCommand[] {
  const { intro, assets } = exercise
  if (!expectsGateways(exercise)) return commandsFor(intro, assets)
  // In the script's own first line, as scripts begin together, and its lines keep their numbers.
  const background = intro.background.map((script, at) =>
    at > 0 ? script : { ...script, text: script.text.replace(/^(?:#!.*\n)?/, `$&${INSTALL_GATEWAYS}`) },
  )
  return commandsFor({ ...intro, background }, assets)
}
