// `kubeadm init` creates a cluster on this machine, and `kubeadm join` adds this machine to a cluster. The
// Pod network must be installed as an add-on. Configuration files and additional control plane nodes are not
// modeled.

import { CONFIG_MAPS, NODES, SECRETS } from '../../cluster/api/resources.ts'
import { api } from '../../cluster/client/index.ts'
import { allAddons, installAddons } from '../../cluster/client/kubeadm-addons.ts'
import { decodeBase64 } from '../../linux/encodings/base64.ts'
import type { Run } from '../../linux/shell/program.ts'
import type { Task } from '../../simulator/task.ts'
import { apiFailure, notSimulated } from '../shared/failure.ts'
import { asJsonObject, getString } from '../shared/fields.ts'
import { formatIgnoredFlags } from '../shared/ignored-flags.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import {
  assertPreflightChecks,
  fetchServerVersion,
  fileExists,
  KUBELET_CONF,
  KUBERNETES_DIR,
  MANIFESTS_DIR,
  phaseFailure,
  pollUntil,
  startKubelet,
  writeAdminConf,
  writeFiles,
} from './files.ts'
import { buildJoinCommand, createToken, getCaCertHash } from './tokens.ts'

const getFlagValue = (args: readonly string[], flag: string): string | undefined => {
  const index = args.indexOf(flag)
  return index < 0 ? args.find((arg) => arg.startsWith(`${flag}=`))?.slice(flag.length + 1) : args[index + 1]
}

const checkFileAvailable = function* (path: string): Task<string | false> {
  return (yield* fileExists(path)) ? `${path} already exists` : false
}

function* checkPortsAvailable(): Task<Readonly<Record<string, string | false>>> {
  const { units } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const isKubeletRunning = units.some(({ name, state }) => name === 'kubelet' && state === 'running')
  return { 'Port-10250': isKubeletRunning && 'Port 10250 is in use' }
}

const formatInitSuccess = (joinCommandLine: string): string => `
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

Then you can join any number of worker nodes by running the following on each as root:

${joinCommandLine}
`

export function* init({ args, streams }: Run, kubeadmVersion: string): Task<number> {
  const printLine = (line: string): Task<void> => streams.stdout.write(`${line}\n`)
  const release = getFlagValue(args, '--kubernetes-version') ?? kubeadmVersion
  const { address, hostname } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  yield* printLine(`[init] Using Kubernetes version: ${release}\n[preflight] Running pre-flight checks`)
  const errors: Record<string, string | false> = {
    // The CPU check always fails, so `kubeadm init` needs `--ignore-preflight-errors`.
    NumCPU: 'the number of available CPUs 1 is less than the required 2',
    ...(yield* checkPortsAvailable()),
  }
  for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']) {
    const path = `${MANIFESTS_DIR}/${name}.yaml`
    errors[`FileAvailable-${path.replaceAll('/', '-')}`] = yield* checkFileAvailable(path)
  }
  assertPreflightChecks(args, errors)
  const server = `https://${address}:6443`
  // `Installation` generates the files that kubeadm installs for a role.
  const { files } = yield* callMachineOrThrow(LOCAL_MACHINE, {
    method: 'Installation',
    role: 'control-plane',
    server,
  })
  yield* writeFiles(files, release)
  yield* writeAdminConf(server)
  yield* printLine(`[certs] Using certificateDir folder "${KUBERNETES_DIR}/pki"`)
  yield* printLine(`[kubeconfig] Using kubeconfig folder "${KUBERNETES_DIR}"`)
  yield* printLine(`[control-plane] Using manifest folder "${MANIFESTS_DIR}"`)
  yield* printLine('[kubelet-start] Starting the kubelet')
  yield* startKubelet()
  yield* printLine(
    `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${MANIFESTS_DIR}"`,
  )
  const isUp = yield* pollUntil(function* () {
    return (yield* fetchServerVersion()) !== '' && (yield* api.get(NODES, null, hostname)).ok
  })
  if (!isUp) throw phaseFailure('wait-control-plane', 'could not initialize a Kubernetes cluster')
  yield* printLine(`[mark-control-plane] Marking the node ${hostname} as control-plane`)
  const addonError = yield* installAddons(allAddons)
  if (addonError !== null) throw phaseFailure('addon', addonError)
  yield* printLine('[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy')
  yield* streams.stdout.write(formatInitSuccess(yield* buildJoinCommand(yield* createToken())))
  return 0
}

const CA_HASH_FLAG = '--discovery-token-ca-cert-hash'

const NO_STABLE_ENDPOINT = `
One or more conditions for hosting a new control plane instance is not satisfied.

unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`

function* rejectControlPlaneJoin(): Task<never> {
  const configMap = yield* api.get(CONFIG_MAPS, 'kube-system', 'kubeadm-config')
  if (!configMap.ok) throw apiFailure(configMap.status)
  const config = getString(asJsonObject(configMap.object), 'data', 'ClusterConfiguration')
  throw /^controlPlaneEndpoint: *["']?\w/m.test(config)
    ? notSimulated('joining another control plane node')
    : phaseFailure('preflight', NO_STABLE_ENDPOINT)
}

export function* join({ args, streams }: Run): Task<number> {
  const endpoint = args.find((arg, index) => index > 0 && /^[\w.-]+:\d+$/.test(arg)) ?? ''
  const [id = '', secret = ''] = (getFlagValue(args, '--token') ?? '').split('.')
  yield* streams.stdout.write('[preflight] Running pre-flight checks\n')
  assertPreflightChecks(args, {
    [`FileAvailable-${KUBELET_CONF.replaceAll('/', '-')}`]: yield* checkFileAvailable(KUBELET_CONF),
    ...(yield* checkPortsAvailable()),
    'FileAvailable--etc-kubernetes-pki-ca.crt': yield* checkFileAvailable(`${KUBERNETES_DIR}/pki/ca.crt`),
  })
  const tokenSecret = yield* api.get(SECRETS, 'kube-system', `bootstrap-token-${id}`)
  if (
    !tokenSecret.ok ||
    decodeBase64(getString(asJsonObject(tokenSecret.object), 'data', 'token-secret')) !== secret
  )
    throw phaseFailure(
      'preflight',
      tokenSecret.ok || tokenSecret.status.code === 404
        ? `couldn't validate the identity of the API Server: could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`
        : `couldn't validate the identity of the API Server: failed to request the cluster-info ConfigMap: Get "https://${endpoint}/api/v1/namespaces/kube-public/configmaps/cluster-info": dial tcp ${endpoint}: connect: connection refused`,
    )
  if (args.some((arg) => /^--control-plane(?:=true)?$/.test(arg))) yield* rejectControlPlaneJoin()
  // Another hash isn't necessarily wrong, because the simulated `openssl` derives a different one from the CA.
  const caHash = getFlagValue(args, CA_HASH_FLAG)
  if (caHash !== undefined && caHash !== getCaCertHash())
    yield* streams.stderr.write(formatIgnoredFlags([CA_HASH_FLAG]))
  const server = `https://${endpoint}`
  const { files } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Installation', role: 'node', server })
  yield* writeFiles(files)
  yield* streams.stdout.write(
    '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n[kubelet-start] Starting the kubelet\n[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n',
  )
  yield* startKubelet()
  const { hostname } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const hasJoined = yield* pollUntil(function* () {
    return (yield* api.get(NODES, null, hostname)).ok
  })
  if (!hasJoined) throw phaseFailure('kubelet-start', 'timed out waiting for the condition')
  yield* streams.stdout.write(
    "\nThis node has joined the cluster:\n* Certificate signing request was sent to apiserver and a response was received.\n* The Kubelet was informed of the new secure connection details.\n\nRun 'kubectl get nodes' on the control-plane to see this node join the cluster.\n\n",
  )
  return 0
}
