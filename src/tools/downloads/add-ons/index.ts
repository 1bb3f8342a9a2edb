// Add-ons that tutorials install from a URL. Their containers run, but features that depend on the real
// binaries are not simulated. Their CRDs accept unknown fields. In `buildCrds` calls, each kind is written as
// `Kind plural`, and a trailing `*` marks a cluster-scoped kind.

import type { JsonObject } from '../../../simulator/json.ts'
import { getString } from '../../shared/fields.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import { CERTIFICATE_FIELDS } from './certificate-fields.ts'
import { buildNginxGateway, GATEWAY_CRDS } from './gateway.ts'
import { ANY_OBJECT, buildCrds, buildNamespace, buildService, buildWorkload } from './objects.ts'

interface AddOn {
  /** The first capture group, if any, is the version. */
  readonly urlPattern: RegExp
  readonly defaultVersion: string
  buildObjects(version: string): readonly JsonObject[]
}

const METALLB = 'metallb-system'
const CERT_MANAGER = 'cert-manager'

const ADD_ONS: readonly AddOn[] = [
  {
    urlPattern: /\/metallb\/metallb\/(v[\d.]+|main)\/config\/manifests\/metallb-\w+\.yaml$/,
    defaultVersion: 'v0.15.2',
    buildObjects: (version) => [
      buildNamespace(METALLB),
      ...buildCrds('metallb.io', 'v1beta1', [
        'IPAddressPool ipaddresspools',
        'L2Advertisement l2advertisements',
        'BGPAdvertisement bgpadvertisements',
        'Community communities',
      ]),
      ...buildWorkload({
        kind: 'Deployment',
        namespace: METALLB,
        name: 'controller',
        image: `quay.io/metallb/controller:${version}`,
        port: 9443,
        labels: { app: 'metallb', component: 'controller' },
      }),
      ...buildWorkload({
        kind: 'DaemonSet',
        namespace: METALLB,
        name: 'speaker',
        hostNetwork: true,
        image: `quay.io/metallb/speaker:${version}`,
        port: 7472,
        labels: { app: 'metallb', component: 'speaker' },
      }),
    ],
  },
  {
    urlPattern:
      /\/(?:cert-manager|jetstack)\/cert-manager\/releases\/(?:latest\/)?download\/(v[\d.]+)?\/?cert-manager(?:\.crds)?\.yaml$/,
    defaultVersion: 'v1.19.1',
    buildObjects: (version) => [
      buildNamespace(CERT_MANAGER),
      ...buildCrds(
        'cert-manager.io',
        'v1',
        [
          'Certificate certificates',
          'CertificateRequest certificaterequests',
          'Issuer issuers',
          'ClusterIssuer clusterissuers*',
        ],
        {},
        { certificates: { ...ANY_OBJECT, properties: CERTIFICATE_FIELDS } },
      ),
      ...buildCrds('acme.cert-manager.io', 'v1', ['Order orders', 'Challenge challenges']),
      ...['controller', 'cainjector', 'webhook'].flatMap((component) => {
        const name = component === 'controller' ? CERT_MANAGER : `${CERT_MANAGER}-${component}`
        const workload = {
          namespace: CERT_MANAGER,
          name,
          labels: { app: component, 'app.kubernetes.io/name': name },
        }
        const image = `quay.io/jetstack/cert-manager-${component}:${version}`
        return [
          ...buildWorkload({ kind: 'Deployment', ...workload, image, port: 9402 }),
          buildService(name, 9402, workload),
        ]
      }),
    ],
  },
  {
    urlPattern:
      /\/(?:projectcalico\/calico\/(v[\d.]+|master)\/manifests|docs\.projectcalico\.org\/manifests)\/(?:calico|canal)\.yaml$/,
    defaultVersion: 'v3.31.2',
    buildObjects: (version) => buildCalico('kube-system', version),
  },
  {
    urlPattern:
      /\/projectcalico\/calico\/(v[\d.]+|master)\/manifests\/(?:tigera-operator|operator-crds)\.yaml$/,
    defaultVersion: 'v3.31.2',
    buildObjects: () => [
      buildNamespace('tigera-operator'),
      ...buildCrds('operator.tigera.io', 'v1', [
        'Installation installations*',
        'APIServer apiservers*',
        'TigeraStatus tigerastatuses*',
        'Goldmane goldmanes*',
        'Whisker whiskers*',
      ]),
      ...buildWorkload({
        kind: 'Deployment',
        namespace: 'tigera-operator',
        name: 'tigera-operator',
        hostNetwork: true,
        image: 'quay.io/tigera/operator:v1.40.2',
      }),
    ],
  },
  {
    urlPattern: /\/projectcalico\/calico\/(v[\d.]+|master)\/manifests\/custom-resources\.yaml$/,
    defaultVersion: 'v3.31.2',
    // Upstream, the operator creates the Calico workloads from the Installation. Here the manifest includes
    // them.
    buildObjects: (version) => [
      {
        apiVersion: 'operator.tigera.io/v1',
        kind: 'Installation',
        metadata: { name: 'default' },
        spec: { calicoNetwork: { ipPools: [{ name: 'default-ipv4-ippool', cidr: '192.168.0.0/16' }] } },
      },
      buildNamespace('calico-system'),
      ...buildCalico('calico-system', version),
    ],
  },
  {
    urlPattern: /\/(?:flannel-io|coreos)\/flannel\/.*\/?kube-flannel\.yml$/,
    defaultVersion: 'v0.27.4',
    buildObjects: (version) => [
      buildNamespace('kube-flannel'),
      ...buildWorkload({
        kind: 'DaemonSet',
        namespace: 'kube-flannel',
        name: 'kube-flannel-ds',
        hostNetwork: true,
        container: 'kube-flannel',
        image: `ghcr.io/flannel-io/flannel:${version}`,
        labels: { app: 'flannel', tier: 'node' },
      }),
    ],
  },
  {
    urlPattern: /\/rancher\/local-path-provisioner\/(v[\d.]+|master)\/deploy\/local-path-storage\.yaml$/,
    defaultVersion: 'v0.0.32',
    buildObjects: (version) => [
      buildNamespace('local-path-storage'),
      ...buildWorkload({
        kind: 'Deployment',
        namespace: 'local-path-storage',
        name: 'local-path-provisioner',
        image: `rancher/local-path-provisioner:${version}`,
      }),
      {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'local-path' },
        provisioner: 'rancher.io/local-path',
        volumeBindingMode: 'WaitForFirstConsumer',
        reclaimPolicy: 'Delete',
      },
    ],
  },
  {
    urlPattern:
      /\/kubernetes-sigs\/gateway-api\/releases\/.*download\/(v[\d.]+)?\/?(?:standard|experimental)-install\.yaml$|\/gateway-api\/config\/crd\b|\/config\/crd\/gateway-api\//,
    defaultVersion: 'v1.4.0',
    buildObjects: () => GATEWAY_CRDS,
  },
  {
    urlPattern: /\/(?:nginx|nginxinc)\/nginx-gateway-fabric\/(v[\d.]+|main)\/deploy\/crds\.yaml$/,
    defaultVersion: 'v1.6.2',
    buildObjects: () =>
      buildCrds('gateway.nginx.org', 'v1alpha1', [
        'NginxGateway nginxgateways',
        'NginxProxy nginxproxies*',
        'SnippetsFilter snippetsfilters',
        'ClientSettingsPolicy clientsettingspolicies',
        'ObservabilityPolicy observabilitypolicies',
      ]),
  },
  {
    urlPattern:
      /\/(?:nginx|nginxinc)\/nginx-gateway-fabric\/(v[\d.]+|main)\/deploy\/(?:[\w-]+\/deploy|manifests\/nginx-gateway)\.yaml$/,
    defaultVersion: 'v1.6.2',
    buildObjects: buildNginxGateway,
  },
  {
    urlPattern:
      /\/argoproj\/argo-cd\/(v[\d.]+|stable|master)\/manifests\/(?:(?:ha\/)?install|crds\/[a-z]+-crd)\.yaml$/,
    defaultVersion: 'v3.2.1',
    buildObjects: (version) => [
      ...buildCrds('argoproj.io', 'v1alpha1', [
        'Application applications',
        'ApplicationSet applicationsets',
        'AppProject appprojects',
      ]),
      ...[
        'applicationset-controller',
        'dex-server',
        'notifications-controller',
        'redis',
        'repo-server',
        'server',
      ].flatMap((component) => {
        const workload = { name: `argocd-${component}` }
        const image = component === 'redis' ? 'redis:8.2-alpine' : `quay.io/argoproj/argocd:${version}`
        const containerPort = component === 'redis' ? 6379 : 8080
        const servicePort = component === 'server' ? 443 : containerPort
        return [
          ...buildWorkload({ kind: 'Deployment', ...workload, image, port: containerPort }),
          buildService(workload.name, servicePort, workload),
        ]
      }),
      ...buildWorkload({
        kind: 'StatefulSet',
        name: 'argocd-application-controller',
        image: `quay.io/argoproj/argocd:${version}`,
      }),
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'argocd-initial-admin-secret' },
        stringData: { password: 'simulated-password' },
      },
    ],
  },
]

const buildCalico = (targetNamespace: string, version: string): readonly JsonObject[] => [
  ...buildCrds('crd.projectcalico.org', 'v1', [
    'IPPool ippools*',
    'GlobalNetworkPolicy globalnetworkpolicies*',
    'FelixConfiguration felixconfigurations*',
    'NetworkPolicy networkpolicies',
  ]),
  ...buildWorkload({
    kind: 'DaemonSet',
    namespace: targetNamespace,
    name: 'calico-node',
    hostNetwork: true,
    image: `quay.io/calico/node:${version}`,
    labels: { 'k8s-app': 'calico-node' },
  }),
  ...buildWorkload({
    kind: 'Deployment',
    namespace: targetNamespace,
    name: 'calico-kube-controllers',
    image: `quay.io/calico/kube-controllers:${version}`,
    labels: { 'k8s-app': 'calico-kube-controllers' },
  }),
]

/**
 * Selects the objects that a URL serves. `cert-manager.crds.yaml` contains only the CRDs, and a URL such as
 * `crds/application-crd.yaml` contains a single CRD.
 */
function filterObjectsForUrl(objects: readonly JsonObject[], url: string): readonly JsonObject[] {
  const [, singular] = /\/crds\/(\w+)-crd\.yaml$/.exec(url) ?? []
  if (singular === undefined && !url.endsWith('.crds.yaml')) return objects
  return objects.filter(
    (object) =>
      object.kind === 'CustomResourceDefinition' &&
      (singular === undefined || getString(object, 'spec', 'names', 'singular') === singular),
  )
}

/** Returns the manifest at a URL, or undefined if no add-on matches. */
export function findAddOnManifest(url: string): string | undefined {
  for (const { urlPattern, defaultVersion, buildObjects } of ADD_ONS) {
    const match = urlPattern.exec(url)
    if (match === null) continue
    const requestedVersion = /^v\d/.test(match[1] ?? '') ? match[1] : undefined
    return filterObjectsForUrl(buildObjects(requestedVersion ?? defaultVersion), url)
      .map(toYamlText)
      .join('---\n')
  }
  return undefined
}
