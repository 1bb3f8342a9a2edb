// The init process of the sandbox for one node failure. It runs the failure on real nodes and prints its log as JSON.
import { readFileSync } from 'node:fs'
import { withRealNodes } from '../real-nodes/side.ts'
import { runFailure } from './run-workflow.ts'
import { WORKERS } from './workflows.ts'

// stdin closes when the parent process exits, even if it was killed.
process.stdin.once('end', () => process.exit(130)).resume()

const workflow = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8'))
const log = await withRealNodes(WORKERS, (side) => runFailure(side, workflow))
process.stdout.write(`${JSON.stringify(log)}\n`, () => process.exit(0))
