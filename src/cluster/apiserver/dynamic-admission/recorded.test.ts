// Replays requests recorded against a real API server (1.34), and compares the responses. The requests write
// admission policies, bindings and webhook configurations, and the objects that those govern.
import { describe, expect, it } from 'vitest'
import type { Status } from '../../api/status.ts'
import { ApiserverHarness } from '../testing/apiserver-harness.ts'
import type { RecordedRequest } from '../testing/recorded-requests.ts'
import { readRecordedRequests, replayRequest, sortedCauses } from '../testing/recorded-requests.ts'

interface Cause {
  readonly field?: string
  readonly message: string
}

interface Step extends RecordedRequest {
  /** The recorded response. */
  readonly answer: {
    readonly status: number
    readonly message?: string
    readonly warnings?: readonly string[]
    readonly details?: { readonly causes?: readonly Cause[] }
  }
}

const steps = readRecordedRequests<Step>(new URL('./testdata/recorded.json', import.meta.url))

describe('policies are validated and enforced as on a real API server', () => {
  const harness = new ApiserverHarness()
  it.each(steps.map((step, index) => ({ ...step, index })))('$index: $method $path', (step) => {
    const { answer: expected } = step
    const response = replayRequest(harness, step)
    harness.advance(0.1)
    const responseBody = response.body as Status
    const causes = expected.details?.causes ?? []
    expect({
      status: response.status,
      causes: sortedCauses(responseBody.details?.causes as readonly Cause[]),
      warnings: response.headers.warning,
      ...(causes.length === 1 ? { message: responseBody.message } : {}),
    }).toEqual({
      status: expected.status,
      causes: sortedCauses(causes),
      warnings: expected.warnings?.map((text) => `299 - ${JSON.stringify(text)}`).join(', '),
      ...(causes.length === 1 ? { message: expected.message } : {}),
    })
  })
})
