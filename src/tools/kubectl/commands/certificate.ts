// `kubectl certificate` approves or denies CertificateSigningRequests. Models kubectl/pkg/cmd/certificates.
import type { Task } from '../../../simulator/task.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { getArray, getMap, getString, nameOf } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import type { ResourceInfo } from '../objects.ts'
import { forEachObject, pathOf, sendWriteRequest, toObjectTarget } from '../objects.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import { createResultPrinter } from '../print/result.ts'

const createApprovalCommand = (verb: string, type: string, conflictingType: string): Command => ({
  name: verb,
  summary: `${verb === 'approve' ? 'Approve' : 'Deny'} a certificate signing request`,
  usage: `kubectl certificate ${verb} (-f FILENAME | NAME)`,
  flags: [flag('force', 'bool'), ...FILENAME_FLAGS, ...PRINT_FLAGS],
  run: (invocation) => modifyCertificateCondition(invocation, verb, type, conflictingType),
})

export const certificate: Command = {
  name: 'certificate',
  summary: 'Modify certificate resources',
  usage: 'kubectl certificate SUBCOMMAND',
  flags: [],
  subcommands: [
    createApprovalCommand('approve', 'Approved', 'Denied'),
    createApprovalCommand('deny', 'Denied', 'Approved'),
  ],
}

function* modifyCertificateCondition(
  invocation: Invocation,
  verb: string,
  type: string,
  conflictingType: string,
): Task<void> {
  const { args, flags } = invocation
  if (args.length === 0 && !flags.has('filename') && !flags.has('kustomize'))
    throw failure('one or more CSRs must be specified as <name> or -f <filename>')
  const printResult = createResultPrinter(invocation)
  const condition = {
    type,
    status: 'True',
    reason: verb === 'approve' ? 'KubectlApprove' : 'KubectlDeny',
    message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${verb}.`,
  }
  const visit = function* (info: ResourceInfo): Task<void> {
    const { object } = info
    const conditions = getArray(object, 'status', 'conditions')
    const hasCondition = (conditionType: string): boolean =>
      conditions.some((existing) => getString(existing, 'type') === conditionType)
    if (hasCondition(conflictingType))
      throw failure(`certificate signing request "${nameOf(object)}" is already ${conflictingType}`)
    if (!hasCondition(type) || flags.bool('force')) {
      const newConditions = hasCondition(type) ? conditions : [...conditions, condition]
      const body = { ...object, status: { ...getMap(object, 'status'), conditions: newConditions } }
      const result = yield* sendWriteRequest('PUT', pathOf(toObjectTarget(info), 'approval'), body, {})
      if (!result.ok) throw apiFailure(result.status)
    }
    yield* printResult(object, type.toLowerCase())
  }
  const resourceArgs = args.length === 0 ? [] : ['certificatesigningrequests', ...args]
  yield* forEachObject(invocation, visit, resourceArgs)
}
