// Computes a container's environment from `envFrom` and then `env`, where `$(NAME)` refers to an earlier
// variable. Models makeEnvironmentVariables of pkg/kubelet/kubelet_pods.go and
// third_party/forked/golang/expansion.

import type { Container, Pod, Service } from '../../../api/objects.ts'
import type { ReferencedData } from '../pods/pod-dependencies.ts'
import type { DownwardApiInputs } from './downward-api.ts'
import { resolvePodField, resolveResourceField } from './downward-api.ts'
import { buildServiceEnvVars } from './service-variables.ts'

export interface EnvironmentSources extends DownwardApiInputs {
  readonly data: ReferencedData
  readonly services: readonly Service[]
}

/**
 * Replaces `$(NAME)` with the variable's value. Unknown references are left unchanged, and `$$(NAME)`
 * produces a literal `$(NAME)`.
 */
export const expandVariables = (text: string, values: ReadonlyMap<string, string>): string =>
  text.replace(/\$\$|\$\(([A-Za-z_][\w.-]*)\)/g, (match: string, name?: string) =>
    name === undefined ? '$' : (values.get(name) ?? match),
  )

export function makeEnvironmentVariables(
  pod: Pod,
  container: Container,
  sources: EnvironmentSources,
): ReadonlyMap<string, string> {
  const values = new Map(buildServiceEnvVars(sources.services).map(({ name, value }) => [name, value]))
  const containerVariables = new Map<string, string>()
  const set = (name: string, value: string): void => {
    values.set(name, value)
    containerVariables.set(name, value)
  }
  for (const { prefix = '', configMapRef, secretRef } of container.envFrom ?? []) {
    const id = configMapRef === undefined ? `secret/${secretRef?.name}` : `configmap/${configMapRef.name}`
    for (const [key, value] of Object.entries(sources.data.get(id) ?? {})) set(prefix + key, value)
  }
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    if (valueFrom === undefined) {
      set(name, expandVariables(value, values))
      continue
    }
    const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef } = valueFrom
    if (fieldRef !== undefined) set(name, resolvePodField(pod, fieldRef.fieldPath, sources))
    else if (resourceFieldRef !== undefined)
      set(name, resolveResourceField(pod, container, resourceFieldRef, sources.allocatable))
    else {
      const key = configMapKeyRef?.key ?? secretKeyRef?.key ?? ''
      const id =
        configMapKeyRef === undefined ? `secret/${secretKeyRef?.name}` : `configmap/${configMapKeyRef.name}`
      const data = sources.data.get(id)
      if (data !== undefined && Object.hasOwn(data, key)) set(name, data[key] ?? '')
    }
  }
  // Move the container's variables after the Service variables, including those that override one.
  for (const [name, value] of containerVariables) {
    values.delete(name)
    values.set(name, value)
  }
  return values
}
