// `kubeadm init phase`: repeats a part of the installation, for example to restore a lost manifest. Existing certificates and
// kubeconfigs are kept.

import type { Addons } from '../../cluster/client/kubeadm-addons.ts'
import { dnsAddons, installAddons, proxyAddons } from '../../cluster/client/kubeadm-addons.ts'
import type { Run } from '../../linux/shell/program.ts'
import type { Task } from '../../simulator/task.ts'
import { CommandFailure } from '../shared/failure.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import {
  ADMIN_CONF,
  fileExists,
  KUBERNETES_DIR,
  MANIFESTS_DIR,
  phaseFailure,
  startKubelet,
  writeAdminConf,
  writeFiles,
} from './files.ts'

interface Phase {
  /** The files that the phase writes. */
  readonly paths: readonly string[]
  /** The API objects that the phase creates. */
  readonly addons?: Addons
  readonly message: string
  /**
   * The message to print if the first of `paths` already exists, in which case the files are kept. A phase
   * without this message always overwrites its files.
   */
  readonly existingMessage?: string
}

const certificatePhase = (name: string, path = name): readonly [string, Phase] => [
  `certs ${name}`,
  {
    paths: ['crt', 'key'].map((extension) => `${KUBERNETES_DIR}/pki/${path}.${extension}`),
    message: `[certs] Generating "${name}" certificate and key`,
    existingMessage: `[certs] Using existing ${name} certificate and key on disk`,
  },
]

const kubeconfigPhase = (name: string): readonly [string, Phase] => {
  const path = `${KUBERNETES_DIR}/${name}.conf`
  return [
    `kubeconfig ${name}`,
    {
      paths: [path],
      message: `[kubeconfig] Writing "${name}.conf" kubeconfig file`,
      existingMessage: `[kubeconfig] Using existing kubeconfig file: "${path}"`,
    },
  ]
}

const manifestPhase = (name: string): readonly [string, Phase] => [
  `control-plane ${name}`,
  {
    paths: [`${MANIFESTS_DIR}/kube-${name}.yaml`],
    message: `[control-plane] Creating static Pod manifest for "kube-${name}"`,
  },
]

const KUBELET_START = 'kubelet-start'

/** Keyed by the arguments after `kubeadm init phase`. */
const PHASES: Readonly<Record<string, Phase>> = Object.fromEntries([
  certificatePhase('ca'),
  certificatePhase('apiserver'),
  certificatePhase('apiserver-kubelet-client'),
  certificatePhase('front-proxy-ca'),
  certificatePhase('front-proxy-client'),
  ...['ca', 'server', 'peer', 'healthcheck-client'].map((name) =>
    certificatePhase(`etcd-${name}`, `etcd/${name}`),
  ),
  certificatePhase('apiserver-etcd-client'),
  ...['admin', 'kubelet', 'controller-manager', 'scheduler'].map(kubeconfigPhase),
  ...['apiserver', 'controller-manager', 'scheduler'].map(manifestPhase),
  [
    'etcd local',
    {
      paths: [`${MANIFESTS_DIR}/etcd.yaml`],
      message: `[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS_DIR}"`,
    },
  ],
  ['addon coredns', { paths: [], addons: dnsAddons, message: '[addons] Applied essential addon: CoreDNS' }],
  [
    'addon kube-proxy',
    { paths: [], addons: proxyAddons, message: '[addons] Applied essential addon: kube-proxy' },
  ],
  [
    KUBELET_START,
    {
      paths: ['/var/lib/kubelet/kubeadm-flags.env', '/var/lib/kubelet/config.yaml'],
      message:
        '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n[kubelet-start] Starting the kubelet',
    },
  ],
])

export function* initPhase({ args, streams }: Run, kubeadmVersion: string): Task<number> {
  const [group = '', subphase = ''] = args.slice(2).filter((arg) => !arg.startsWith('-'))
  const selectedPhases = Object.entries(PHASES).filter(([name]) =>
    subphase === 'all' ? name.startsWith(`${group} `) : name === `${group} ${subphase}`.trim(),
  )
  if (selectedPhases.length === 0)
    throw new CommandFailure(
      `this phase is not available here; supported: ${Object.keys(PHASES).join(', ')}\n`,
    )
  // `Installation` generates the files that kubeadm installs for a role.
  const { address } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const server = `https://${address}:6443`
  const { files } = yield* callMachineOrThrow(LOCAL_MACHINE, {
    method: 'Installation',
    role: 'control-plane',
    server,
  })
  for (const [name, { paths, addons, message, existingMessage }] of selectedPhases) {
    const addonError = addons === undefined ? null : yield* installAddons(addons)
    if (addonError !== null) throw phaseFailure(name.replace(' ', '/'), addonError)
    const useExisting = existingMessage !== undefined && (yield* fileExists(paths[0] ?? ''))
    if (!useExisting)
      yield* writeFiles(
        files.filter(([path]) => paths.includes(path)),
        kubeadmVersion,
      )
    if (!useExisting && paths.includes(ADMIN_CONF)) yield* writeAdminConf(server)
    yield* streams.stdout.write(`${useExisting ? existingMessage : message}\n`)
  }
  if (group === KUBELET_START) yield* startKubelet()
  return 0
}
