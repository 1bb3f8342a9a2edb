// Implements `kubeadm` on a cluster machine. Configuration files and additional control plane nodes are not
// modeled.

import { readClusterProfile } from '../../cluster/api/profile.ts'
import { componentImage, ETCD_RELEASE } from '../../cluster/api/release.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import type { Task } from '../../simulator/task.ts'
import { FatalError } from '../crictl/runtime.ts'
import { getInstalledVersion } from '../kubectl/commands/discovery.ts'
import { CommandFailure, notSimulated } from '../shared/failure.ts'
import { ADMINISTRATOR, withIdentity } from '../shared/identity.ts'
import { formatIgnoredFlags, removeIgnoredFlags } from '../shared/ignored-flags.ts'
import { toYamlText } from '../shared/print/yaml-text.ts'
import { checkExpiration, renew } from './certs.ts'
import { ADMIN_CONF, fileExists } from './files.ts'
import { init, join } from './init.ts'
import { initPhase } from './phases.ts'
import { reset } from './reset.ts'
import { buildJoinCommand, createToken, deleteTokens, generateToken, listTokens } from './tokens.ts'
import { applyUpgrade, planUpgrade, upgradeNode } from './upgrade.ts'

type Command = (run: Run, kubeadmVersion: string) => Task<number>

/** Wraps a command that needs the admin kubeconfig, which worker nodes do not have. */
const requireAdminConf = (command: Command): Command =>
  function* (run, kubeadmVersion) {
    if (yield* fileExists(ADMIN_CONF)) return yield* command(run, kubeadmVersion)
    throw new CommandFailure(
      `failed to load admin kubeconfig: open ${ADMIN_CONF}: no such file or directory\n`,
    )
  }

const printResult = (getOutput: (args: readonly string[]) => Task<string>): Command =>
  function* ({ args, streams }) {
    yield* streams.stdout.write(yield* getOutput(args))
    return 0
  }

const IMAGES = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy']

const configImages: Command = function* ({ args, streams }, kubeadmVersion) {
  const imageRefs = [
    ...IMAGES.map((name) => componentImage(name).replace(/:.*/, `:${kubeadmVersion}`)),
    ...['coredns/coredns:v1.13.1', 'pause:3.10', `etcd:${ETCD_RELEASE}-0`].map(
      (name) => `registry.k8s.io/${name}`,
    ),
  ]
  const lines = args.includes('pull')
    ? imageRefs.map((image) => `[config/images] Pulled ${image}`)
    : imageRefs
  yield* streams.stdout.write(`${lines.join('\n')}\n`)
  return 0
}

const version: Command = function* ({ args, streams }, kubeadmVersion) {
  const [, minor = ''] = kubeadmVersion.split('.')
  const format = /(?:-o|--output)[= ]?(\w+)/.exec(args.join(' '))?.[1]
  const versionInfo = {
    major: '1',
    minor,
    gitVersion: kubeadmVersion,
    gitTreeState: 'clean',
    platform: 'linux/amd64',
  }
  let output = `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", GitVersion:"${kubeadmVersion}", GitTreeState:"clean", Platform:"linux/amd64"}\n`
  if (format === 'short') output = `${kubeadmVersion}\n`
  else if (format === 'json') output = `${JSON.stringify({ clientVersion: versionInfo }, null, 2)}\n`
  else if (format === 'yaml') output = toYamlText({ clientVersion: versionInfo })
  yield* streams.stdout.write(output)
  return 0
}

interface CommandSpec {
  readonly run: Command
  /** The flags that have an effect, in the notation of `removeIgnoredFlags`. */
  readonly flags?: string
  /** Whether the command is available only if the cluster profile sets `allowsKubeadmChanges`. */
  readonly needsMutableCluster?: boolean
}

const COMMANDS: Readonly<Record<string, CommandSpec>> = {
  'certs check-expiration': { run: checkExpiration },
  'certs renew': { run: renew, needsMutableCluster: true },
  'config images': { run: configImages },
  init: { run: init, flags: 'ignore-preflight-errors= kubernetes-version=', needsMutableCluster: true },
  'init phase': { run: initPhase, needsMutableCluster: true },
  join: {
    run: join,
    flags:
      'ignore-preflight-errors= token= control-plane discovery-token-ca-cert-hash= discovery-token-unsafe-skip-ca-verification',
    needsMutableCluster: true,
  },
  reset: { run: reset, flags: 'f force', needsMutableCluster: true },
  'token create': {
    run: requireAdminConf(
      printResult(function* (args) {
        const token = yield* createToken(args.slice(2))
        return `${args.includes('--print-join-command') ? yield* buildJoinCommand(token) : token}\n`
      }),
    ),
    flags: 'ttl= description= groups= usages= print-join-command',
  },
  'token delete': { run: requireAdminConf(printResult(([, , ...names]) => deleteTokens(names))) },
  'token generate': {
    run: printResult(function* () {
      return `${yield* generateToken()}\n`
    }),
  },
  'token list': { run: requireAdminConf(printResult(listTokens)) },
  'upgrade apply': { run: requireAdminConf(applyUpgrade), flags: 'f force y yes', needsMutableCluster: true },
  'upgrade node': { run: upgradeNode },
  'upgrade plan': { run: requireAdminConf(planUpgrade), needsMutableCluster: true },
  version: { run: version, flags: 'o= output=' },
}

/** The real flags with a value that some command doesn't implement. */
const VALUE_FLAGS = `apiserver-advertise-address apiserver-bind-port apiserver-cert-extra-sans cert-dir
  certificate-key config control-plane-endpoint cri-socket discovery-file discovery-token feature-gates
  ignore-preflight-errors image-repository kubeconfig kubernetes-version node-name o output patches
  pod-network-cidr rootfs service-cidr service-dns-domain skip-phases tls-bootstrap-token token token-ttl v`

/** Throws unless the command is available in this cluster. */
function* findCommand(name: string): Task<CommandSpec> {
  const { allowsKubeadmChanges } = yield* readClusterProfile()
  const available = new Map(
    Object.entries(COMMANDS).filter(([, spec]) => allowsKubeadmChanges || spec.needsMutableCluster !== true),
  )
  const command = available.get(name)
  if (command !== undefined) return command
  const reason = Object.hasOwn(COMMANDS, name) ? ' (it works in the exercises)' : ''
  throw new CommandFailure(
    `"kubeadm ${name}" is not available here${reason}; supported: ${[...available.keys()].join(', ')}\n`,
  )
}

export const kubeadm: LongProgram = function* (run) {
  const [group = '', verb = ''] = removeIgnoredFlags(run.args, '', VALUE_FLAGS).args
  const name = Object.hasOwn(COMMANDS, group) && verb !== 'phase' ? group : `${group} ${verb}`.trim()
  try {
    const command = yield* findCommand(name)
    if (run.args.includes('--help') || run.args.includes('-h')) {
      yield* run.streams.stdout.write(`Usage:\n  kubeadm ${name} [flags]\n`)
      return 0
    }
    const { args, ignored } = removeIgnoredFlags(run.args, command.flags ?? '', VALUE_FLAGS)
    // Ignoring this flag would make the very changes that the user wants to avoid.
    if (ignored.includes('--dry-run')) throw notSimulated(`"kubeadm ${name} --dry-run"`)
    if (ignored.length > 0) yield* run.streams.stderr.write(formatIgnoredFlags(ignored))
    const task = command.run({ ...run, args }, yield* getInstalledVersion('kubeadm'))
    // kubeadm uses admin.conf rather than the user's kubeconfig.
    return yield* withIdentity(ADMINISTRATOR, task, (text) => run.streams.stderr.write(text))
  } catch (error) {
    if (!(error instanceof CommandFailure || error instanceof FatalError)) throw error
    yield* run.streams.stderr.write(error instanceof FatalError ? `${error.message}\n` : error.stderr)
    return error instanceof FatalError ? 1 : error.exitCode
  }
}
