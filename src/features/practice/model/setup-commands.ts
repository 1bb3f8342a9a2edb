// Converts the scripts of an exercise page into session commands. They start concurrently when the page
// opens, as on the platforms that exercises are written for, because a foreground script often polls until
// the background script has finished.

import type { SessionCommand } from '../../../session/commands/commands.ts'
import type { Asset, Exercise, Page, Script } from './format/exercise.ts'

export const scriptCommand = ({ name, text }: Script, files: readonly Asset[] = []): SessionCommand => ({
  do: 'script',
  name,
  text,
  files,
})

export function buildPageCommands(
  { background, foreground }: Page,
  files: readonly Asset[] = [],
): readonly SessionCommand[] {
  // The first script carries the files, so a page without scripts gets an empty one.
  const [first = { name: 'assets', text: '' }, ...others] = background
  const needsFirstScript = background.length > 0 || files.length > 0
  return [
    ...(needsFirstScript ? [scriptCommand(first, files)] : []),
    ...others.map((script) => scriptCommand(script)),
    ...(foreground === null
      ? []
      : [{ do: 'kubectl', line: foreground.text.trim(), files: {}, typed: true } as const]),
  ]
}

const INSTALL_GATEWAY_API =
  'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/standard-install.yaml > /dev/null; kubectl wait --for=condition=Established crd --all > /dev/null; '

/**
 * Some exercises use Gateway API kinds without installing the CRDs, because the author's environment already
 * has them.
 */
function expectsGatewayApi({ intro, steps, assets }: Exercise): boolean {
  const scripts = [intro, ...steps].flatMap((page) => [...page.background, page.foreground])
  return (
    intro.background.some(({ text }) => text.includes('gateway.networking.k8s.io')) &&
    ![...scripts, ...assets].some((file) => /gateway-api|gateway-fabric/.test(file?.text ?? ''))
  )
}

/** Returns the commands of the intro page, which also copy the exercise's assets. */
export function buildIntroCommands(exercise: Exercise): readonly SessionCommand[] {
  const { intro, assets } = exercise
  if (!expectsGatewayApi(exercise)) return buildPageCommands(intro, assets)
  // Prepend the installation to the script's first command line. A separate script would run concurrently,
  // and an extra line would shift the line numbers.
  const background = intro.background.map((script, index) =>
    index > 0 ? script : { ...script, text: script.text.replace(/^(?:#!.*\n)?/, `$&${INSTALL_GATEWAY_API}`) },
  )
  return buildPageCommands({ ...intro, background }, assets)
}
