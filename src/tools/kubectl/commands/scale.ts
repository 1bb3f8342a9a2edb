// `kubectl scale` patches the scale subresource. Models kubectl/pkg/cmd/scale, but does not wait for the new
// replica count.
import { CONTENT_MERGE_PATCH } from '../../../cluster/api/http.ts'
import type { Task } from '../../../simulator/task.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { getNumber } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, MUTATION_FLAGS, omitFlags, SELECTOR_FLAG } from '../../shared/flags.ts'
import type { Command } from '../command.ts'
import { changeCausePatch } from '../command.ts'
import { buildWriteQuery } from '../dry-run.ts'
import type { ResourceInfo } from '../objects.ts'
import { forEachObject, pathOf, readSubresource, sendWriteRequest, toObjectTarget } from '../objects.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import { createResultPrinter } from '../print/result.ts'

/** The default of `--current-replicas`, which accepts any replica count. */
const NO_PRECONDITION = -1

export const scale: Command = {
  name: 'scale',
  summary: 'Set a new size for a deployment, replica set, or replication controller',
  usage: 'kubectl scale [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME) [options]',
  flags: [
    flag('replicas', 'number'),
    flag('current-replicas', 'number'),
    flag('timeout', 'duration'),
    flag('all', 'bool'),
    SELECTOR_FLAG,
    ...FILENAME_FLAGS,
    ...omitFlags(MUTATION_FLAGS, 'field-manager'),
    ...PRINT_FLAGS,
  ],
  *run(invocation) {
    const { flags } = invocation
    const printResult = createResultPrinter(invocation)
    const replicas = flags.number('replicas')
    if (replicas === undefined) throw failure('required flag(s) "replicas" not set')
    if (replicas < 0)
      throw failure('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0')
    const expected = flags.number('current-replicas') ?? NO_PRECONDITION
    if (expected < NO_PRECONDITION)
      throw failure('The --current-replicas must specify an integer of -1 or greater')
    const query = buildWriteQuery(invocation, 'kubectl')
    const visit = function* (info: ResourceInfo): Task<void> {
      if (expected !== NO_PRECONDITION) {
        const current = getNumber(yield* readSubresource(info, 'scale'), 'spec', 'replicas')
        if (expected !== current) throw failure(`Expected replicas to be ${expected}, was ${current}`)
      }
      const path = pathOf(toObjectTarget(info), 'scale')
      const result = yield* sendWriteRequest(
        'PATCH',
        path,
        { spec: { replicas } },
        query,
        CONTENT_MERGE_PATCH,
      )
      if (!result.ok) throw apiFailure(result.status)
      if (invocation.changeCause !== '')
        yield* sendWriteRequest(
          'PATCH',
          pathOf(toObjectTarget(info)),
          changeCausePatch(invocation),
          query,
          CONTENT_MERGE_PATCH,
        )
      yield* printResult(info.object, 'scaled')
    }
    if ((yield* forEachObject(invocation, visit)) === 0) throw failure('no objects passed to scale')
  },
}
