// Starts etcd and the real kube-apiserver on the loopback interface, optionally with the controller manager
// and the scheduler. Their data and logs are stored in a temporary folder.
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { createServer } from 'node:net'
import { ApiClient } from './api-client.ts'
import { ProcessManager } from './real-processes.ts'

export interface RealControlPlaneOptions {
  /** True to run kube-controller-manager and kube-scheduler, too. */
  readonly hasControllers: boolean
  /** The controller manager's `--controllers`. */
  readonly controllers?: string
  readonly hasLeaderElection?: boolean
  /** The apiserver's `--etcd-servers`, if the caller has started etcd. */
  readonly etcdServers?: string
  /** True to write an audit log of all writes. */
  readonly isAudited?: boolean
  /**
   * Set when using real nodes: the address at which they reach the apiserver, their count and their feature
   * gates. `SHORT_TIMERS` is then not applied.
   */
  readonly nodes?: {
    readonly address: string
    readonly count: number
    readonly features: Readonly<Record<string, boolean>>
  }
}

export interface RealControlPlane {
  /** A client with administrator permissions. */
  readonly api: ApiClient
  /** A client with administrator permissions and the user name `kubelet`. */
  readonly kubeletApi: ApiClient
  /** Returns a kubeconfig for `admin`, `system:kube-proxy` or a node user such as `system:node:node-1`. */
  buildKubeconfig(user: string): string
  /** The path of the audit log, which has one JSON event per line. */
  readonly auditLog: string
  /** The apiserver's serving certificate, which other loopback servers can reuse. */
  readonly certificate: { readonly cert: Buffer; readonly key: Buffer }
  /** Resolves when the apiserver returns 200 for this path. */
  waitForPath(path: string): Promise<void>
  stop(): Promise<void>
}

const LOOPBACK = '127.0.0.1'
const USERS = {
  administrator: 'admin',
  controllers: 'system:kube-controller-manager',
  scheduler: 'system:kube-scheduler',
  kubelets: 'kubelet',
  proxies: 'system:kube-proxy',
}
/** Feature gates that exist in 1.34 and are enabled by default in 1.35, which we model. */
const FEATURE_GATES = {
  DeploymentReplicaSetTerminatingReplicas: true,
  ClearingNominatedNodeNameAfterBinding: true,
}
/** Shortens the timers that tests with fake kubelets have to wait for. */
const SHORT_TIMERS = { 'node-monitor-grace-period': '25s', 'horizontal-pod-autoscaler-sync-period': '1s' }
const AUDIT_POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  rules: [{ level: 'Metadata', verbs: ['create', 'update', 'patch', 'delete', 'deletecollection'] }],
}

async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, LOOPBACK)
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), 'close')
  return port
}

const serializeKubeconfig = (server: string, token: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'real',
    clusters: [{ name: 'real', cluster: { server, 'insecure-skip-tls-verify': true } }],
    contexts: [{ name: 'real', context: { cluster: 'real', user: 'real' } }],
    users: [{ name: 'real', user: { token } }],
  })

function groupsOf(user: string): readonly string[] {
  if (user.startsWith('system:node:')) return ['system:nodes']
  return user.startsWith('system:') ? [] : ['system:masters']
}

/** Rejects if a binary is missing or exits during startup. */
export async function startRealControlPlane(
  options: RealControlPlaneOptions,
  processes = new ProcessManager(),
): Promise<RealControlPlane> {
  try {
    const clients = await startComponents(processes, options)
    const readCertificateFile = (extension: string) =>
      readFileSync(processes.path(`certificates/apiserver.${extension}`))
    return {
      ...clients,
      auditLog: processes.path('audit.log'),
      certificate: { cert: readCertificateFile('crt'), key: readCertificateFile('key') },
      waitForPath: (path) => processes.waitForPath(clients.api, path),
      stop: () => processes.stop(),
    }
  } catch (error) {
    await processes.stop()
    throw error
  }
}

/** Starts a single member and returns its client URL. */
async function startEtcd(processes: ProcessManager): Promise<string> {
  const [clientPort, peerPort] = await Promise.all([findFreePort(), findFreePort()])
  const [etcd, peer] = [`http://${LOOPBACK}:${clientPort}`, `http://${LOOPBACK}:${peerPort}`]
  processes.start('etcd', {
    'data-dir': processes.path('etcd'),
    'listen-client-urls': etcd,
    'advertise-client-urls': etcd,
    'listen-peer-urls': peer,
    'initial-advertise-peer-urls': peer,
    'initial-cluster': `default=${peer}`,
    'unsafe-no-fsync': true,
  })
  return etcd
}

async function startComponents(processes: ProcessManager, options: RealControlPlaneOptions) {
  const {
    hasControllers,
    isAudited,
    nodes,
    etcdServers,
    hasLeaderElection = false,
    controllers = '*',
  } = options
  const featureGatesFlag = Object.entries({ ...FEATURE_GATES, ...nodes?.features })
    .map(([name, isEnabled]) => `${name}=${isEnabled}`)
    .join()
  const address = nodes?.address ?? LOOPBACK
  const [etcd, port] = await Promise.all([etcdServers ?? startEtcd(processes), findFreePort()])
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const key = processes.write('accounts.key', String(privateKey.export({ type: 'pkcs1', format: 'pem' })))
  const secret = randomUUID()
  const tokenOf = (user: string): string => `${secret}-${user.replace(':', '-')}`
  const nodeUsers = Array.from({ length: nodes?.count ?? 0 }, (_, index) => `system:node:node-${index + 1}`)
  // The columns of the token file are the token, the user name, the UID and the groups.
  const tokens = [...Object.values(USERS), ...nodeUsers].map(
    (user) => `${[tokenOf(user), user, user, ...groupsOf(user)].join()}\n`,
  )
  const auditFlags = {
    'audit-log-path': processes.path('audit.log'),
    'audit-policy-file': processes.write('audit.json', JSON.stringify(AUDIT_POLICY)),
  }
  processes.start('kube-apiserver', {
    'etcd-servers': etcd,
    'bind-address': address,
    'secure-port': port,
    // The advertised address must not be a loopback address, even if nothing connects to it.
    'advertise-address': nodes?.address ?? '192.0.2.1',
    'kubelet-preferred-address-types': 'InternalIP',
    'cert-dir': processes.path('certificates'),
    'token-auth-file': processes.write('tokens.csv', tokens.join('')),
    'authorization-mode': 'Node,RBAC',
    'allow-privileged': true,
    'feature-gates': featureGatesFlag,
    'service-cluster-ip-range': '10.96.0.0/12',
    'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
    ...(isAudited === true ? auditFlags : {}),
  })
  const server = `https://${address}:${port}`
  const api = new ApiClient(server, tokenOf(USERS.administrator))
  await processes.waitForPath(api, '/readyz')
  await processes.waitForPath(api, '/api/v1/namespaces/default/services/kubernetes')
  const buildKubeconfig = (user: string): string => serializeKubeconfig(server, tokenOf(user))
  const clients = { api, kubeletApi: new ApiClient(server, tokenOf(USERS.kubelets)), buildKubeconfig }
  if (!hasControllers) return clients
  const buildClientFlags = (name: string, user: string) => ({
    kubeconfig: processes.write(`${name}.kubeconfig`, buildKubeconfig(user)),
    'leader-elect': hasLeaderElection,
    'feature-gates': featureGatesFlag,
    'secure-port': 0,
    // Raise the rate limits so that concurrent test cases don't throttle each other.
    'kube-api-qps': 1_000,
    'kube-api-burst': 1_000,
  })
  processes.start('kube-controller-manager', {
    ...buildClientFlags('controllers', USERS.controllers),
    controllers,
    'use-service-account-credentials': true,
    ...(nodes === undefined ? SHORT_TIMERS : {}),
    // By default, the controller manager would create this directory under /usr/libexec.
    'flex-volume-plugin-dir': processes.path('volume-plugins'),
    'service-account-private-key-file': key,
    'root-ca-file': processes.path('certificates/apiserver.crt'),
  })
  processes.start('kube-scheduler', buildClientFlags('scheduler', USERS.scheduler))
  await processes.waitForPath(api, '/api/v1/namespaces/default/serviceaccounts/default')
  return clients
}
