// `kubeadm certs`: shows when the certificates of a control plane expire, and renews them for a year.

import { decodeBase64 } from '../../linux/encodings/base64.ts'
import { getAttributeValues, parseCertificate } from '../../linux/encodings/x509.ts'
import type { Run } from '../../linux/shell/program.ts'
import { strftime } from '../../linux/shell/programs/dates/strftime.ts'
import type { System } from '../../linux/shell/system.ts'
import { step } from '../../linux/shell/system.ts'
import { micros } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { alignTabs } from '../shared/print/tab-writer.ts'
import { KUBERNETES_DIR, phaseFailure, writeFiles } from './files.ts'

/**
 * Paths relative to `KUBERNETES_DIR`, keyed by kubeadm's certificate names. Names that end in `.conf` are
 * certificates embedded in a kubeconfig.
 */
const CERTIFICATE_PATHS: Readonly<Record<string, string>> = {
  'admin.conf': 'admin.conf',
  apiserver: 'pki/apiserver.crt',
  'apiserver-etcd-client': 'pki/apiserver-etcd-client.crt',
  'apiserver-kubelet-client': 'pki/apiserver-kubelet-client.crt',
  'controller-manager.conf': 'controller-manager.conf',
  'etcd-healthcheck-client': 'pki/etcd/healthcheck-client.crt',
  'etcd-peer': 'pki/etcd/peer.crt',
  'etcd-server': 'pki/etcd/server.crt',
  'front-proxy-client': 'pki/front-proxy-client.crt',
  'scheduler.conf': 'scheduler.conf',
}
const CA_PATHS: Readonly<Record<string, string>> = {
  ca: 'pki/ca.crt',
  'etcd-ca': 'pki/etcd/ca.crt',
  'front-proxy-ca': 'pki/front-proxy-ca.crt',
}
const DAY = 86_400_000_000
const YEAR = 365 * DAY
const EXPIRY_HEADERS = ['EXPIRES', 'RESIDUAL TIME']
const TABLE_LAYOUT = { minWidth: 10, padding: 3 }

function buildExpirationRow({ files, now }: System, name: string, path: string): readonly string[] | null {
  const entry = files.find(`${KUBERNETES_DIR}/${path}`)
  if (entry?.kind !== 'file') return null
  const data = /client-certificate-data: (\S+)/.exec(entry.text)?.[1]
  const certificate = parseCertificate(data === undefined ? entry.text : (decodeBase64(data) ?? ''))
  if (certificate === undefined) return null
  const remaining = certificate.notAfter - now
  let residual = `${Math.floor(remaining / DAY)}d`
  if (remaining <= 0) residual = '<invalid>'
  else if (remaining >= YEAR) residual = `${Math.floor(remaining / YEAR)}y`
  const issuer = getAttributeValues(certificate.issuer, 'CN')[0] ?? ''
  return [
    name,
    strftime('%b %d, %Y %H:%M UTC', micros(certificate.notAfter)),
    residual,
    issuer === 'kubernetes' ? 'ca' : issuer,
    'no',
  ]
}

export function* checkExpiration({ streams }: Run): Task<number> {
  const [certificates, authorities] = yield* step((system) =>
    [CERTIFICATE_PATHS, CA_PATHS].map((paths) =>
      Object.entries(paths).flatMap(([name, path]) => {
        const row = buildExpirationRow(system, name, path)
        return row === null ? [] : [row]
      }),
    ),
  )
  const formatTable = (rows: readonly (readonly string[])[]): string =>
    alignTabs(rows.map((cells) => `${cells.join('\t')}\n`).join(''), TABLE_LAYOUT)
  const caRows = (authorities ?? []).map(([name = '', expires = '', remaining = '']) => [
    name,
    expires,
    remaining,
    'no',
  ])
  const certificateTable = formatTable([
    ['CERTIFICATE', ...EXPIRY_HEADERS, 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
    ...(certificates ?? []),
  ])
  const caTable = formatTable([['CERTIFICATE AUTHORITY', ...EXPIRY_HEADERS, 'EXTERNALLY MANAGED'], ...caRows])
  yield* streams.stdout.write(
    `[check-expiration] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n\n${certificateTable}\n${caTable}`,
  )
  return 0
}

export function* renew({ args, streams }: Run): Task<number> {
  const [, , target = ''] = args
  const names = target === 'all' ? Object.keys(CERTIFICATE_PATHS) : [target]
  if (!names.every((name) => Object.hasOwn(CERTIFICATE_PATHS, name)))
    throw phaseFailure('renew', `unknown command "${target}" for "kubeadm certs renew"`)
  // `Installation` generates the files that kubeadm installs for a role.
  const { address } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const server = `https://${address}:6443`
  const { files } = yield* callMachineOrThrow(LOCAL_MACHINE, {
    method: 'Installation',
    role: 'control-plane',
    server,
  })
  const paths = names.map((name) => `${KUBERNETES_DIR}/${CERTIFICATE_PATHS[name]}`)
  yield* writeFiles(files.filter(([path]) => paths.includes(path)))
  const lines = names.map((name) =>
    name.endsWith('.conf')
      ? `certificate embedded in the kubeconfig file for ${name} renewed`
      : `certificate for ${name} renewed`,
  )
  yield* streams.stdout.write(
    `${lines.join('\n')}\n\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n`,
  )
  return 0
}
