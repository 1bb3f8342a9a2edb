// Runs the real kube-proxy against our apiserver and returns the rules that it writes. It runs in a separate
// network namespace to leave the host's rules untouched, and reaches the apiserver through a Unix socket.
import { execFile, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { promisify } from 'node:util'
import { buildSearchPath, findMissingPrograms, SERVER_PACKAGE } from '../real-programs.ts'
import { NODE } from './services.ts'

/** The PID namespace ensures that all child processes terminate when the script exits. */
const UNSHARE_FLAGS = ['--map-root-user', '--net', '--pid', '--fork', '--kill-child']

/** Listens on the apiserver's port inside the namespace and forwards connections to the Unix socket. */
const RELAY = `
const { connect, createServer } = require('node:net')
const { pipeline } = require('node:stream')
createServer((client) => pipeline(client, connect('server.sock'), client, () => {})).listen(Number(process.env.PORT), '127.0.0.1')`

/**
 * kube-proxy writes all rules at once after listing Services and EndpointSlices, with the nat table last. The
 * script uses legacy iptables because, in a user namespace, nftables rejects this many rules in one message.
 */
const SCRIPT = `
set -e
for name in iptables iptables-save iptables-restore; do ln -s "$(command -v xtables-legacy-multi)" $name; done
export PATH="$PWD:$PATH" XTABLES_LOCKFILE="$PWD/lock"
ip link set lo up
"$NODE_JS" -e "$RELAY" &
kube-proxy --kubeconfig kubeconfig --proxy-mode iptables --cluster-cidr 10.244.0.0/16 --hostname-override ${NODE} \\
  --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 >log 2>&1 &
proxy=$!
for second in $(seq 120); do
  if iptables-save -t nat | grep -q KUBE-SVC-; then iptables-save -t filter; exec iptables-save -t nat; fi
  if ! kill -0 $proxy 2>/dev/null || grep -q 'Sync failed' log; then break; fi
  sleep 1
done
echo 'kube-proxy has written no rules:' >&2
tail -n 20 log >&2
exit 1`

export const findMissingProxyPrerequisites = (): readonly string[] => [
  ...findMissingPrograms({
    [SERVER_PACKAGE]: ['kube-proxy'],
    iptables: ['xtables-legacy-multi'],
    iproute2: ['ip'],
  }),
  ...(spawnSync('unshare', [...UNSHARE_FLAGS, 'true']).status === 0
    ? []
    : [`the right to run "unshare ${UNSHARE_FLAGS.join(' ')}"`]),
]

const buildKubeconfig = (server: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'ours',
    clusters: [{ name: 'ours', cluster: { server } }],
    contexts: [{ name: 'ours', context: { cluster: 'ours' } }],
  })

/**
 * Returns the output of the real `iptables-save`. On failure, the error contains the tail of the kube-proxy
 * log.
 */
export async function captureRealRules(server: string): Promise<string> {
  const { hostname, port } = new URL(server)
  const folder = mkdtempSync(join(tmpdir(), 'vitrine-proxy-'))
  const relay = createServer((client) => pipeline(client, connect(Number(port), hostname), client, () => {}))
  try {
    writeFileSync(join(folder, 'kubeconfig'), buildKubeconfig(server))
    await once(relay.listen(join(folder, 'server.sock')), 'listening')
    const env = { PATH: buildSearchPath(), RELAY, PORT: port, NODE_JS: process.execPath }
    const args = [...UNSHARE_FLAGS, 'sh', '-c', SCRIPT]
    const { stdout } = await promisify(execFile)('unshare', args, { cwd: folder, env })
    return stdout
  } catch (error) {
    const stderr = error instanceof Error && 'stderr' in error ? error.stderr : ''
    throw new Error(String(stderr || error))
  } finally {
    relay.close()
    rmSync(folder, { recursive: true, force: true })
  }
}
