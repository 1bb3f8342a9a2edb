// Implements `minikube` and `kind`, which normally run clusters on the user's computer. Here they operate on
// the simulated cluster: they can show its status, print Service URLs and load images, but can't start or
// delete the cluster.

import { NODES, SERVICES } from '../../cluster/api/resources.ts'
import { api, sleep } from '../../cluster/client/index.ts'
import type { Task } from '../../simulator/task.ts'
import { findDownload } from '../downloads/index.ts'
import { print, printError } from '../shared/effects.ts'
import { apiFailure, CommandFailure, failure } from '../shared/failure.ts'
import { asJsonObject, byStringField, getArray, getString, nameOf, namespaceOf } from '../shared/fields.ts'
import { ADMINISTRATOR, withIdentity } from '../shared/identity.ts'
import { alignTabs, TABLE_TABS } from '../shared/print/tab-writer.ts'
import { loadImages, parseImageLoadArgs } from './load-image.ts'

/** Addons that are always enabled. */
const ADDONS = new Set(['metrics-server', 'storage-provisioner', 'default-storageclass'])

/**
 * Builds the manifest of the `ingress` addon: a default IngressClass, and a controller pinned to the node
 * whose address `minikube ip` prints.
 */
export function* buildIngressAddonManifest(): Task<string> {
  const [firstNode] = yield* withIdentity(ADMINISTRATOR, fetchNodes())
  const name = firstNode === undefined ? '' : nameOf(firstNode)
  const manifest = findDownload(INGRESS_MANIFEST_URL) ?? ''
  const nodeSelector = `nodeSelector: {kubernetes.io/hostname: ${name}}`
  const tolerations = 'tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]'
  const defaultClassAnnotation = 'annotations: {ingressclass.kubernetes.io/is-default-class: "true"}'
  return manifest
    .replace('      containers:', `      ${nodeSelector}\n      ${tolerations}\n      containers:`)
    .replace('metadata: {name: nginx}', `metadata: {name: nginx, ${defaultClassAnnotation}}`)
}

const INGRESS_MANIFEST_URL =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/kind/deploy.yaml'

const formatAddonEnabled = (name: string): string => {
  if (ADDONS.has(name)) return `* The '${name}' addon is enabled\n`
  throw failure(`the addon '${name}' is not available in this cluster`)
}

/** Runs a `minikube` or `kind` command and returns its exit code. */
export function* runLocalClusterTool(args: readonly string[]): Task<number> {
  const images = parseImageLoadArgs(args)
  try {
    // These tools created the cluster, so they have its administrator's credentials.
    yield* withIdentity(ADMINISTRATOR, images === null ? runSubcommand(args) : loadImages(images))
    return 0
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    yield* printError(error.stderr)
    return error.exitCode
  }
}

function* runSubcommand([tool = '', ...rest]: readonly string[]): Task<void> {
  const positionals = rest.filter((arg) => !arg.startsWith('-'))
  const [command = '', operand = '', name = ''] = positionals
  switch (`${tool} ${command}`) {
    case 'minikube ip':
      return yield* print(`${yield* getFirstNodeAddress()}\n`)
    case 'minikube start':
    case 'kind create':
      return yield* print('The cluster is running already: kubectl is configured to use it.\n')
    case 'minikube status':
      return yield* print(
        'minikube\ntype: Control Plane\nhost: Running\nkubelet: Running\napiserver: Running\nkubeconfig: Configured\n\n',
      )
    case 'minikube service':
      if (operand === 'list') return yield* printServices()
      return yield* printServiceUrls(operand, rest)
    case 'minikube addons':
      if (operand === 'enable') return yield* print(formatAddonEnabled(name))
      if (operand === 'list') return yield* printAddons()
      break
    case 'minikube profile':
    case 'minikube node':
      if (operand === 'list') return yield* printNodes()
      break
    case 'minikube version':
      return yield* print('minikube version: v1.37.0\n')
    case 'minikube tunnel':
      return yield* print(
        'Services of type LoadBalancer get an external IP here without a tunnel: see "kubectl get services".\n',
      )
    case 'kind get':
      if (operand === 'clusters') return yield* print('kind\n')
      if (operand === 'nodes') return yield* print(`${(yield* fetchNodes()).map(nameOf).join('\n')}\n`)
      break
  }
  throw failure(
    `"${[tool, ...positionals].join(' ')}" is not available here: use the simulated cluster instead`,
  )
}

function* printAddons(): Task<void> {
  const rows = [...ADDONS].sort().map((name) => `| ${name.padEnd(28)} | minikube | enabled ✅ |\n`)
  const border = `|${'-'.repeat(30)}|----------|------------|\n`
  const header = `| ${'ADDON NAME'.padEnd(28)} | PROFILE  |   STATUS   |\n`
  yield* print(border + header + border + rows.join('') + border)
}

function* printNodes(): Task<void> {
  const rows = (yield* fetchNodes()).map((node) => {
    const address = getArray(node, 'status', 'addresses').find(
      (entry) => getString(entry, 'type') === 'InternalIP',
    )
    return `${nameOf(node)}\t${getString(address, 'address')}\n`
  })
  yield* print(rows.join(''))
}

function* fetchNodes(): Task<readonly ReturnType<typeof asJsonObject>[]> {
  const listResult = yield* api.list(NODES, null)
  if (!listResult.ok) throw apiFailure(listResult.status)
  return listResult.object.items.map(asJsonObject).toSorted(byStringField('metadata', 'name'))
}

function* getFirstNodeAddress(): Task<string> {
  const [node] = yield* fetchNodes()
  const addresses = getArray(node, 'status', 'addresses')
  return getString(
    addresses.find((address) => getString(address, 'type') === 'InternalIP'),
    'address',
  )
}

const getNodePortUrls = (service: ReturnType<typeof asJsonObject>, address: string): readonly string[] =>
  getArray(service, 'spec', 'ports').flatMap((port) => {
    const nodePort = getString(port, 'nodePort')
    return nodePort === '' ? [] : [`http://${address}:${nodePort}`]
  })

function* printServiceUrls(name: string, args: readonly string[]): Task<void> {
  const flagIndex = args.findIndex((arg) => arg === '-n' || arg === '--namespace')
  const namespace = flagIndex < 0 ? 'default' : (args[flagIndex + 1] ?? 'default')
  const getResult = yield* api.get(SERVICES, namespace, name)
  if (!getResult.ok)
    throw failure(
      `Exiting due to SVC_NOT_FOUND: Service '${name}' was not found in '${namespace}' namespace.`,
    )
  const service = asJsonObject(getResult.object)
  const urls = getNodePortUrls(service, yield* getFirstNodeAddress())
  if (urls.length === 0) throw failure(`service ${namespace}/${name} has no node port`)
  yield* print(urls.map((url) => `${url}\n`).join(''))
  if (!args.includes('--url'))
    yield* print('There is no browser in this terminal: request the URL with curl.\n')
}

const SERVICE_LIST_DELAY_MICROS = 100_000

function* printServices(): Task<void> {
  const listResult = yield* api.list(SERVICES, null)
  if (!listResult.ok) throw apiFailure(listResult.status)
  const address = yield* getFirstNodeAddress()
  yield* sleep(SERVICE_LIST_DELAY_MICROS)
  const rows = listResult.object.items.map(asJsonObject).map((service) => {
    const urls = getNodePortUrls(service, address)
    const ports = getArray(service, 'spec', 'ports').map((port) => getString(port, 'port'))
    return [
      namespaceOf(service) ?? '',
      nameOf(service),
      urls.length === 0 ? 'No node port' : ports.join(','),
      urls.join(','),
    ]
  })
  const lines = [['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows]
  yield* print(alignTabs(lines.map((cells) => `${cells.join('\t')}\n`).join(''), TABLE_TABS))
}
