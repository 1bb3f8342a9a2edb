// The lazy module `tools` (see `lazy.ts`): docker, ssh, minikube, kind, openssl and other tools, the programs
// of cluster machines, and simulated web pages.

import type { LongProgram } from '../../linux/shell/program.ts'
import { quoteIfNeeded } from '../../linux/shell/words/quoting.ts'
import { docker } from '../docker/on-laptop/index.ts'
import { findDownload } from '../downloads/index.ts'
import { jq } from '../jq/index.ts'
import { buildIngressAddonManifest, runLocalClusterTool } from '../local-clusters/index.ts'
import { createNetworkProgram } from '../network/programs/index.ts'
import { redirectOutput } from '../shared/redirect-output.ts'
import { enterNode } from '../ssh/ssh.ts'
import { yq } from '../yq/index.ts'
import { KEY_PROGRAMS } from './key-programs.ts'
import type { Tools } from './lazy.ts'
import { getInstalledFiles, MACHINE_SOFTWARE, runOnMachine, SSH_PROGRAMS } from './machine-programs.ts'

/** Separates minikube's own flags from the remote command. Everything after `--` belongs to the command. */
function parseMinikubeSshArgs(args: readonly string[]): { nodeName: string; commandArgs: readonly string[] } {
  let nodeName = 'node-1'
  const commandArgs: string[] = []
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined && arg !== '--'; arg = rest.shift()) {
    if (arg === '-n' || arg === '--node') nodeName = rest.shift() ?? ''
    else if (arg.startsWith('--node=')) nodeName = arg.slice('--node='.length)
    else if (commandArgs.length > 0 || !arg.startsWith('-')) commandArgs.push(arg)
  }
  return { nodeName, commandArgs: [...commandArgs, ...rest] }
}

const clusterTool: LongProgram = function* (run) {
  const { name, args, streams } = run
  // minikube bundles kubectl, as in `minikube kubectl -- get pods`.
  if (name === 'minikube' && args[0] === 'kubectl') {
    const commandArgs = args.slice(args[1] === '--' ? 2 : 1)
    return yield* run.run(['kubectl', ...commandArgs])
  }
  if (name === 'minikube' && args[0] === 'ssh') {
    const { nodeName, commandArgs } = parseMinikubeSshArgs(args.slice(1))
    // Like ssh, minikube joins the arguments without quoting them.
    return yield* enterNode(run, nodeName, commandArgs.join(' '), MACHINE_SOFTWARE)
  }
  if (name === 'minikube' && args.join(' ') === 'addons enable ingress') {
    const echoCommand = `echo "* The 'ingress' addon is enabled"`
    const script = `kubectl apply -f - > /dev/null <<'END' && ${echoCommand}\n${yield* buildIngressAddonManifest()}\nEND\n`
    return yield* run.run(['sh', '-c', script])
  }
  return yield* redirectOutput(streams, runLocalClusterTool([name, ...args]))
}

/** Matches the names of kind nodes, which are Docker containers. */
const KIND_NODE = /^(?:kind-(?:worker\d*|control-plane)|node-\d+|control-plane-\d+)$/

const dockerClient: LongProgram = function* (run) {
  const { args, streams } = run
  const containerIndex = args.findIndex((arg, i) => i > 0 && !arg.startsWith('-'))
  const container = args[containerIndex] ?? ''
  if (args[0] === 'exec' && KIND_NODE.test(container)) {
    const quotedArgs = args.slice(containerIndex + 1).map(quoteIfNeeded)
    return yield* enterNode(run, container, quotedArgs.join(' '), MACHINE_SOFTWARE)
  }
  return yield* redirectOutput(streams, docker(args))
}

/** `quick` programs are synchronous functions. `long` programs are tasks, which can wait. */
export const TOOLS: Tools = {
  quick: { ...KEY_PROGRAMS, jq, yq },
  long: {
    ...SSH_PROGRAMS,
    kind: clusterTool,
    minikube: clusterTool,
    docker: dockerClient,
    ip: createNetworkProgram('ip'),
    ifconfig: createNetworkProgram('ifconfig'),
  },
  runOnMachine,
  getInstalledFiles,
  getExamplePage: findDownload,
}
