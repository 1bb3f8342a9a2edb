// The init process of the Linux namespaces that isolate one etcd failure test. It runs the test case in its
// JSON argument on a real control plane, and prints the log as JSON.
import { startRealSide } from './real-side.ts'
import { runWorkflow } from './run-workflow.ts'

// stdin is closed when the parent process exits, even if it was killed.
process.stdin.once('end', () => process.exit(130)).resume()

const log = await runWorkflow(await startRealSide(), JSON.parse(process.argv[2] ?? ''))
process.stdout.write(JSON.stringify(log), () => process.exit(0))
