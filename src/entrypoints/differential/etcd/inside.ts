// The init process of the Linux namespaces that isolate one etcd failure test. It runs the test case in its
// JSON argument on a real control plane, and prints the observations as JSON.
import { observe } from './observe.ts'
import { startRealRestoreSide, startRealSide } from './real-side.ts'
import { observeRestore } from './restore.ts'
import { runWorkflow } from './run-workflow.ts'
import type { Workflow } from './workflows.ts'

// stdin is closed when the parent process exits, even if it was killed.
process.stdin.once('end', () => process.exit(130)).resume()

const workflow: Workflow = JSON.parse(process.argv[2] ?? '')
const observations =
  'fault' in workflow
    ? observe(workflow, await runWorkflow(await startRealSide(), workflow))
    : await observeRestore(await startRealRestoreSide(), workflow)
process.stdout.write(JSON.stringify(observations), () => process.exit(0))
