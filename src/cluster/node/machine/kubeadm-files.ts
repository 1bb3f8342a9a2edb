// The certificates, keys and kubeconfig files that `kubeadm init` writes on a control plane machine.

import { encodeBase64 } from '../../../linux/encodings/base64.ts'
import { textToBytes } from '../../../linux/encodings/byte-text.ts'
import type { DistinguishedName } from '../../../linux/encodings/x509.ts'
import { derivePublicKey, deriveSignature, encodeCertificate, toPem } from '../../../linux/encodings/x509.ts'
import { CLUSTER_CERTIFICATE, CLUSTER_KEY } from '../../api/cluster-ca.ts'
import { getMachineAddress } from '../../api/machine-names.ts'

export const KUBERNETES_DIR = '/etc/kubernetes'
export const PKI_DIR = `${KUBERNETES_DIR}/pki`
const KUBELET_PKI_DIR = '/var/lib/kubelet/pki'
const YEAR_MICROS = 365 * 86_400_000_000
/** kubeadm's default validity periods. */
const VALIDITY_YEARS = { leaf: 1, ca: 10 }

interface CertificateAuthority {
  readonly name: string
  readonly key: string
}

const generateKey = (owner: string): string =>
  toPem('RSA PRIVATE KEY', [...textToBytes(`The simulated key of ${owner}. `.repeat(36))])

const CLUSTER_CA: CertificateAuthority = { name: 'kubernetes', key: CLUSTER_KEY }
const FRONT_PROXY_CA: CertificateAuthority = { name: 'front-proxy-ca', key: generateKey('front-proxy-ca') }
const ETCD_CA: CertificateAuthority = { name: 'etcd-ca', key: generateKey('etcd-ca') }

/**
 * Returns a PEM certificate signed by `authority`.
 * @param notBefore The start of the validity period, in microseconds of simulated time.
 * @param altNames The subject alternative names.
 */
const issueCertificate = (
  subject: DistinguishedName,
  key: string,
  years: number,
  authority: CertificateAuthority,
  notBefore = 0,
  altNames: readonly string[] = [],
): string =>
  encodeCertificate({
    subject,
    publicKey: derivePublicKey(key),
    issuer: [['CN', authority.name]],
    serial: '02',
    notBefore,
    notAfter: notBefore + years * YEAR_MICROS,
    signedBy: deriveSignature(authority.key),
    extensions: { altNames, isCA: key === authority.key },
  })

/** Returns a certificate file and its key file, keyed by path. */
function buildCertAndKeyFiles(
  path: string,
  subject: DistinguishedName,
  authority: CertificateAuthority,
  notBefore: number,
  altNames: readonly string[] = [],
): Readonly<Record<string, string>> {
  const key = generateKey(path)
  const certificate = issueCertificate(subject, key, VALIDITY_YEARS.leaf, authority, notBefore, altNames)
  return { [`${PKI_DIR}/${path}.crt`]: certificate, [`${PKI_DIR}/${path}.key`]: key }
}

const buildCaFiles = (
  path: string,
  { name, key }: CertificateAuthority,
): Readonly<Record<string, string>> => ({
  [`${PKI_DIR}/${path}.crt`]: issueCertificate([['CN', name]], key, VALIDITY_YEARS.ca, { name, key }),
  [`${PKI_DIR}/${path}.key`]: key,
})

function buildKubeconfig(user: string, host: string, notBefore: number): string {
  const key = generateKey(user)
  const certificate = issueCertificate([['CN', user]], key, VALIDITY_YEARS.leaf, CLUSTER_CA, notBefore)
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(CLUSTER_CERTIFICATE)}
    server: https://${getMachineAddress(host)}:6443
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
  user:
    client-certificate-data: ${encodeBase64(certificate)}
    client-key-data: ${encodeBase64(key)}
`
}

/**
 * Returns the kubelet's client certificate for the apiserver, and its serving certificate and key, keyed by
 * path.
 */
export function buildKubeletPkiFiles(host: string, notBefore = 0): Readonly<Record<string, string>> {
  const key = generateKey(`the kubelet of ${host}`)
  const clientSubject: DistinguishedName = [
    ['O', 'system:nodes'],
    ['CN', `system:node:${host}`],
  ]
  const selfSignedCa: CertificateAuthority = { name: `${host}-ca`, key }
  return {
    [`${KUBELET_PKI_DIR}/kubelet-client-current.pem`]:
      issueCertificate(clientSubject, key, VALIDITY_YEARS.leaf, CLUSTER_CA, notBefore) + key,
    [`${KUBELET_PKI_DIR}/kubelet.crt`]: issueCertificate(
      [['CN', host]],
      key,
      VALIDITY_YEARS.leaf,
      selfSignedCa,
      notBefore,
    ),
    [`${KUBELET_PKI_DIR}/kubelet.key`]: key,
  }
}

/**
 * Returns the file contents, keyed by path.
 * @param notBefore The start of the certificates' validity. CA certificates are always valid from time 0.
 */
export function buildControlPlaneFiles(host: string, notBefore = 0): Readonly<Record<string, string>> {
  const serviceAccountKey = generateKey('service accounts')
  const address = `IP Address:${getMachineAddress(host)}`
  const apiserverAltNames = [
    ...[host, 'kubernetes', 'kubernetes.default', 'kubernetes.default.svc'].map((name) => `DNS:${name}`),
    'DNS:kubernetes.default.svc.cluster.local',
    'IP Address:10.96.0.1',
    address,
  ]
  const etcdAltNames = [`DNS:${host}`, 'DNS:localhost', address, 'IP Address:127.0.0.1']
  return {
    [`${KUBERNETES_DIR}/controller-manager.conf`]: buildKubeconfig(
      'system:kube-controller-manager',
      host,
      notBefore,
    ),
    [`${KUBERNETES_DIR}/scheduler.conf`]: buildKubeconfig('system:kube-scheduler', host, notBefore),
    [`${PKI_DIR}/ca.key`]: CLUSTER_KEY,
    ...buildCertAndKeyFiles(
      'apiserver',
      [['CN', 'kube-apiserver']],
      CLUSTER_CA,
      notBefore,
      apiserverAltNames,
    ),
    ...buildCertAndKeyFiles(
      'apiserver-kubelet-client',
      [
        ['O', 'kubeadm:cluster-admins'],
        ['CN', 'kube-apiserver-kubelet-client'],
      ],
      CLUSTER_CA,
      notBefore,
    ),
    ...buildCaFiles('front-proxy-ca', FRONT_PROXY_CA),
    ...buildCertAndKeyFiles('front-proxy-client', [['CN', 'front-proxy-client']], FRONT_PROXY_CA, notBefore),
    ...buildCaFiles('etcd/ca', ETCD_CA),
    ...buildCertAndKeyFiles('etcd/server', [['CN', host]], ETCD_CA, notBefore, etcdAltNames),
    ...buildCertAndKeyFiles('etcd/peer', [['CN', host]], ETCD_CA, notBefore, etcdAltNames),
    ...buildCertAndKeyFiles(
      'etcd/healthcheck-client',
      [['CN', 'kube-etcd-healthcheck-client']],
      ETCD_CA,
      notBefore,
    ),
    ...buildCertAndKeyFiles(
      'apiserver-etcd-client',
      [['CN', 'kube-apiserver-etcd-client']],
      ETCD_CA,
      notBefore,
    ),
    [`${PKI_DIR}/sa.key`]: serviceAccountKey,
    [`${PKI_DIR}/sa.pub`]: toPem('PUBLIC KEY', derivePublicKey(serviceAccountKey)),
  }
}
