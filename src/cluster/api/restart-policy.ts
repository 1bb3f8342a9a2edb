// Decides whether to restart a container that has exited. Models `ContainerShouldRestart` in pkg/api/v1/pod.

import type { Container, PodSpec } from './objects.ts'

/** Container-level restart settings, which take precedence over the Pod's policy. */
interface RestartRules {
  readonly restartPolicy?: string
  readonly restartPolicyRules?: readonly {
    readonly action: string
    readonly exitCodes?: { readonly operator: string; readonly values?: readonly number[] }
  }[]
}

export function shouldRestartContainer(
  { restartPolicy, restartPolicyRules }: Container & RestartRules,
  { restartPolicy: podPolicy = 'Always' }: { readonly restartPolicy?: string },
  exitCode: number,
): boolean {
  const matchesRule = restartPolicyRules?.some(({ action, exitCodes }) => {
    if (action !== 'Restart' || exitCodes === undefined) return false
    const isListed = (exitCodes.values ?? []).includes(exitCode)
    return exitCodes.operator === 'In' ? isListed : !isListed
  })
  const policy = restartPolicy ?? podPolicy
  return matchesRule === true || policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0)
}

/** Returns the app containers and the sidecars, which keep running after initialization. */
export const listLongRunningContainers = ({ containers, initContainers }: PodSpec): readonly Container[] =>
  initContainers === undefined ? containers : [...containers, ...initContainers.filter(isRestartableInit)]

/** Returns true for a sidecar, which is an init container with `restartPolicy: Always`. */
export const isRestartableInit = (container: Container): boolean =>
  'restartPolicy' in container && container.restartPolicy === 'Always'
