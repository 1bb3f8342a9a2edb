// Records probes in the trace: the action, its result, and the failure count relative to the threshold.

import type { Context } from '../../../../simulator/process.ts'
import type { Container, Probe } from '../../../api/objects.ts'
import type { ProbeResponse } from '../../../images/index.ts'
import type { PodWorker, ProbeState } from '../kubelet-state.ts'

function describeProbeAction({ httpGet, exec, tcpSocket, grpc }: Probe): string {
  if (httpGet !== undefined) return `GET ${httpGet.path ?? '/'}`
  if (exec !== undefined) return `exec ${exec.command?.[0] ?? ''}`
  return tcpSocket === undefined ? `gRPC :${grpc?.port}` : `TCP :${tcpSocket.port}`
}

/** Reduces the probe's output to one word or an HTTP status code. */
function summarizeProbeResult({ ok, output }: ProbeResponse): string {
  if (ok) return 'ok'
  const status = /statuscode: (\d+)$/.exec(output)?.[1]
  if (status !== undefined) return status
  if (output.endsWith('connection refused')) return 'refused'
  return /timed out|timeout|deadline exceeded/.test(output) ? 'timeout' : 'error'
}

/**
 * Records a `probe` event and returns its `seq`.
 * @param probeResult Null if the container has just started and the probe hasn't run yet.
 */
export function traceProbe(
  { pod: { metadata }, uid }: PodWorker,
  container: Container,
  { kind, streak, result }: ProbeState,
  definition: Probe,
  probeResult: ProbeResponse | null,
  context: Context,
): number {
  const awaitsStartupProbe = kind !== 'startup' && container.startupProbe !== undefined
  // Before its first run, a probe is `held` if it must wait for the startup probe, and `planned` otherwise.
  const pendingStep = awaitsStartupProbe ? 'held' : 'planned'
  const completedStep = probeResult?.ok ? 'passed' : 'failed'
  const knownResult = result ? 'success' : 'failure'
  return context.trace({
    type: 'probe',
    step: probeResult === null ? pendingStep : completedStep,
    pod: `${metadata.namespace}/${metadata.name}`,
    uid,
    container: container.name,
    probe: kind,
    question: describeProbeAction(definition),
    answer: probeResult === null ? '' : summarizeProbeResult(probeResult),
    failures: Math.max(0, -streak),
    threshold: definition.failureThreshold ?? 3,
    result: result === null ? 'unknown' : knownResult,
  })
}
