// Implements `snap` and the MicroK8s snap. `microk8s` operates on the machine's existing cluster instead of
// creating one.

import { RELEASE } from '../../cluster/api/release.ts'
import { catchFileError, mkdirAll } from '../../linux/files/files.ts'
import type { LongProgram, Program, Run } from '../../linux/shell/program.ts'
import { ELF_MAGIC } from '../../linux/shell/program.ts'
import { TextInput } from '../../linux/shell/streams.ts'
import { sleep } from '../../linux/shell/system.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'

export const MICROK8S = 'microk8s'

const INSTALLED_SNAPS_PATH = '/var/lib/snapd/installed'
const BIN_DIRS = ['/snap/bin', '/usr/local/bin']

/** The snaps that can be installed. */
const SNAPS: Readonly<Record<string, readonly [version: string, publisher: string]>> = {
  [MICROK8S]: [RELEASE, 'canonical✓'],
  kubectl: [RELEASE.slice(1), 'canonical✓'],
  helm: ['4.0.4', 'snapcrafters✪'],
  jq: ['1.5+dfsg-1', 'mvo✪'],
  yq: ['v4.44.3', 'mikefarah'],
}

const snap: Program = (call) => {
  const [verb = '', ...args] = call.args
  const { files } = call.system
  const names = args.filter((arg) => !arg.startsWith('-'))
  const entry = files.find(INSTALLED_SNAPS_PATH)
  const installedSnaps = entry?.kind === 'file' ? entry.text.split('\n').filter((name) => name !== '') : []
  const saveInstalledSnaps = (snaps: readonly string[]): void => {
    catchFileError(() => mkdirAll(files, '/var/lib/snapd'))
    files.write(INSTALLED_SNAPS_PATH, snaps.map((name) => `${name}\n`).join(''))
  }
  const formatRow = (name: string): string => {
    const [version = '', publisher = ''] = SNAPS[name] ?? []
    return `${name.padEnd(10)}${version.padEnd(13)}8612   latest/stable  ${publisher}\n`
  }
  switch (verb) {
    case 'version':
    case '--version':
      call.out += 'snap    2.72\nsnapd   2.72\nseries  16\nubuntu  24.04\nkernel  6.8.0-85-generic\n'
      return 0
    case 'wait':
    case 'alias':
    case 'set':
      return 0
    case 'refresh':
      call.out += 'All snaps up to date.\n'
      return 0
    case 'list':
      if (installedSnaps.length === 0)
        call.err += "No snaps are installed yet. Try 'snap install hello-world'.\n"
      else
        call.out += `Name      Version      Rev    Tracking       Publisher\n${installedSnaps.map(formatRow).join('')}`
      return 0
    case 'remove':
      saveInstalledSnaps(installedSnaps.filter((name) => !names.includes(name)))
      for (const name of names)
        if (name === MICROK8S)
          for (const directory of BIN_DIRS) catchFileError(() => files.remove(`${directory}/${name}`))
      call.out += names.map((name) => `${name} removed\n`).join('')
      return 0
    case 'install':
      for (const name of names) {
        const [version, publisher = ''] = SNAPS[name] ?? []
        if (version === undefined) {
          call.err += `error: snap "${name}" not found\n`
          return 1
        }
        if (installedSnaps.includes(name)) {
          call.err += `snap "${name}" is already installed, see 'snap help refresh'\n`
          continue
        }
        installedSnaps.push(name)
        saveInstalledSnaps(installedSnaps)
        if (name === MICROK8S)
          for (const directory of BIN_DIRS) {
            catchFileError(() => mkdirAll(files, directory))
            files.write(`${directory}/${name}`, ELF_MAGIC, { mode: 0o755 })
          }
        call.out += `${name} ${version} from ${publisher} installed\n`
      }
      return 0
    default:
      call.err += `error: unknown command "${verb}", see 'snap help'.\n`
      return 1
  }
}

const STATUS_OUTPUT = `microk8s is running
high-availability: no
  datastore master nodes: 127.0.0.1:19001
  datastore standby nodes: none
addons:
  enabled:
    dns                  # (core) CoreDNS
    ha-cluster           # (core) Configure high availability on the current node
    helm                 # (core) Helm - the package manager for Kubernetes
    helm3                # (core) Helm 3 - the package manager for Kubernetes
    hostpath-storage     # (core) Storage class; allocates storage from host directory
    metrics-server       # (core) K8s Metrics Server for API access to service metrics
`

/** The manifest of the `hostpath-storage` addon. */
const STORAGE_CLASS_MANIFEST = `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: microk8s-hostpath
provisioner: rancher.io/local-path
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
`

/** The manifest of the `ingress` addon, whose controller listens on host ports. */
const INGRESS_MANIFEST = `apiVersion: v1
kind: Namespace
metadata:
  name: ingress
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: nginx-ingress-microk8s-serviceaccount
  namespace: ingress
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: nginx-ingress-microk8s
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
  - kind: ServiceAccount
    name: nginx-ingress-microk8s-serviceaccount
    namespace: ingress
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: public
  annotations:
    ingressclass.kubernetes.io/is-default-class: "true"
spec:
  controller: k8s.io/ingress-nginx
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: nginx
spec:
  controller: k8s.io/ingress-nginx
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: nginx-ingress-microk8s-controller
  namespace: ingress
  labels:
    microk8s-application: nginx-ingress-microk8s
spec:
  selector:
    matchLabels:
      name: nginx-ingress-microk8s
  template:
    metadata:
      labels:
        name: nginx-ingress-microk8s
    spec:
      serviceAccountName: nginx-ingress-microk8s-serviceaccount
      tolerations:
        - operator: Exists
      containers:
        - name: nginx-ingress-microk8s
          image: registry.k8s.io/ingress-nginx/controller:v1.13.1
          args: [/nginx-ingress-controller, --ingress-class=public, --publish-status-address=127.0.0.1]
          ports:
            - { name: http, containerPort: 80, hostPort: 80 }
            - { name: https, containerPort: 443, hostPort: 443 }
`

const ADDON_MANIFESTS: Readonly<Record<string, string>> = {
  ingress: INGRESS_MANIFEST,
  storage: STORAGE_CLASS_MANIFEST,
  'hostpath-storage': STORAGE_CLASS_MANIFEST,
}

function* enableAddon(run: Run, addonSpec: string): Task<void> {
  const [name = ''] = addonSpec.split(':')
  yield* run.streams.stdout.write(`Infer repository core for addon ${name}\n`)
  const manifest = Object.hasOwn(ADDON_MANIFESTS, name) ? ADDON_MANIFESTS[name] : undefined
  if (manifest !== undefined)
    yield* run.run(['kubectl', 'apply', '-f', '-'], {
      streams: { ...run.streams, stdin: new TextInput(manifest) },
    })
  // The real command returns after the addon's Pods have started.
  yield* sleep(seconds(10))
  yield* run.streams.stdout.write(`${name} is enabled\n`)
}

const microk8s: LongProgram = function* (run) {
  const [verb = '', ...rest] = run.args
  // MicroK8s always uses admin credentials and ignores `~/.kube/config`.
  const adminOptions = {
    environment: new Map([...run.environment, ['KUBECONFIG', '/etc/kubernetes/admin.conf']]),
  }
  switch (verb) {
    case 'kubectl':
    case 'helm':
      return yield* run.run([verb, ...rest], adminOptions)
    case 'helm3':
      return yield* run.run(['helm', ...rest], adminOptions)
    case 'config':
      return yield* run.run(['kubectl', 'config', 'view', '--raw'], adminOptions)
    case 'status':
      yield* run.streams.stdout.write(STATUS_OUTPUT)
      return 0
    case 'version':
      yield* run.streams.stdout.write(`MicroK8s ${RELEASE} revision 8612\n`)
      return 0
    case 'enable':
      for (const name of rest.filter((arg) => !arg.startsWith('-'))) yield* enableAddon(run, name)
      return 0
    case 'start':
    case 'disable':
    case 'stop':
      return 0
    default:
      yield* run.streams.stderr.write(
        `'${verb}' is not a valid MicroK8s subcommand. Please see 'microk8s help'.\n`,
      )
      return 1
  }
}

/** `quick` programs are synchronous functions. `long` programs are tasks, which can wait. */
export const SNAP_PROGRAMS = { quick: { snap }, long: { [MICROK8S]: microk8s } }
