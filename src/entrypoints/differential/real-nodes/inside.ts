// The init process of the sandbox. It runs a file of scripted test cases on real nodes and prints each result
// as a line of JSON.
import { readFileSync } from 'node:fs'
import { countRequiredNodes, runTimedWorkflows } from '../nodes/timed-runner.ts'
import type { WorkflowLibrary } from '../workflows/workflow.ts'
import { withRealNodes } from './side.ts'

// stdin closes when the parent process exits, even if it was killed.
process.stdin.once('end', () => process.exit(130)).resume()

const library: WorkflowLibrary = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8'))
await withRealNodes(countRequiredNodes(library), (side) =>
  runTimedWorkflows(side, library, (name, result) => console.log(JSON.stringify([name, result]))),
)
process.stdout.write('', () => process.exit(0))
