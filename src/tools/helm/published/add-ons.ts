// Charts that give a cluster a function: ingress controllers, certificates, metrics, delivery from Git, and a program to try things with.

import { gatewayFabric } from '../../downloads/add-ons/gateway.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import type { PublishedChart } from './parts.ts'
import { definition, plain, service, workload } from './parts.ts'

const controllerValues = (image: string, ports: string): string => `controller:
  kind: deployment
  replicaCount: 1
  image:
${image}  ingressClass:
    name: nginx
    create: true
  service:
    type: LoadBalancer
    annotations: {}
${ports}  resources: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
`

const ingressClass = (name: string, controller: string, condition?: string) =>
  ({
    name: 'templates/ingressclass.yaml',
    text: `${condition === undefined ? '' : `{{- if ${condition} }}\n`}apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: ${name}
  labels:
    app.kubernetes.io/instance: {{ .Release.Name }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
spec:
  controller: ${controller}
${condition === undefined ? '' : '{{- end }}\n'}`,
  }) as const

const CONTROLLER = { component: 'controller', settings: '.Values.controller' } as const

export const INGRESS_NGINX: readonly PublishedChart[] = [
  {
    name: 'ingress-nginx',
    description: 'An ingress controller of the Kubernetes project that uses nginx',
    versions: [
      ['4.13.3', '1.13.3'],
      ['4.12.1', '1.12.1'],
      ['4.11.3', '1.11.3'],
      ['4.10.1', '1.10.1'],
    ],
    values: controllerValues(
      '    registry: registry.k8s.io\n    image: ingress-nginx/controller\n    tag: ""\n',
      '    ports:\n      http: 80\n      https: 443\n    nodePorts:\n      http: ""\n      https: ""\n',
    ),
    files: [
      ingressClass('{{ .Values.controller.ingressClass.name }}', 'k8s.io/ingress-nginx'),
      plain({}, 'v1', 'ServiceAccount'),
      workload({
        ...CONTROLLER,
        replicas: '{{ .Values.controller.replicaCount }}',
        image:
          '{{ .Values.controller.image.registry }}/{{ .Values.controller.image.image }}:{{ .Values.controller.image.tag | default (print "v" .Chart.AppVersion) }}',
        ports: [
          { name: 'http', port: 80 },
          { name: 'https', port: 443 },
        ],
      }),
      service({
        ...{
          component: 'controller',
          type: '{{ .Values.controller.service.type }}',
          settings: '.Values.controller.service',
        },
        ports: [
          {
            name: 'http',
            port: '{{ .Values.controller.service.ports.http }}',
            nodePort: '.Values.controller.service.nodePorts.http',
          },
          {
            name: 'https',
            port: '{{ .Values.controller.service.ports.https }}',
            nodePort: '.Values.controller.service.nodePorts.https',
          },
        ],
      }),
    ],
  },
]

export const NGINX_STABLE: readonly PublishedChart[] = [
  {
    name: 'nginx-ingress',
    description: 'The ingress controller of the company behind nginx',
    versions: [
      ['2.3.0', '5.2.0'],
      ['2.2.2', '5.1.1'],
      ['2.1.0', '5.0.0'],
      ['1.4.2', '3.7.2'],
    ],
    values: controllerValues(
      '    repository: nginx/nginx-ingress\n    tag: ""\n    pullPolicy: IfNotPresent\n',
      '    httpPort:\n      enable: true\n      port: 80\n      nodePort: ""\n    httpsPort:\n      enable: true\n      port: 443\n      nodePort: ""\n',
    ),
    files: [
      ingressClass(
        '{{ .Values.controller.ingressClass.name }}',
        'nginx.org/ingress-controller',
        '.Values.controller.ingressClass.create',
      ),
      plain({}, 'v1', 'ServiceAccount'),
      workload({
        ...CONTROLLER,
        replicas: '{{ .Values.controller.replicaCount }}',
        image:
          '{{ .Values.controller.image.repository }}:{{ .Values.controller.image.tag | default .Chart.AppVersion }}',
        ports: [
          { name: 'http', port: 80 },
          { name: 'https', port: 443 },
        ],
      }),
      service({
        ...{
          component: 'controller',
          type: '{{ .Values.controller.service.type }}',
          settings: '.Values.controller.service',
        },
        ports: [
          {
            name: 'http',
            port: '{{ .Values.controller.service.httpPort.port }}',
            nodePort: '.Values.controller.service.httpPort.nodePort',
          },
          {
            name: 'https',
            port: '{{ .Values.controller.service.httpsPort.port }}',
            nodePort: '.Values.controller.service.httpsPort.nodePort',
          },
        ],
      }),
    ],
  },
]

const FABRIC = {
  ...{ name: '{{ include "chart.fullname" . }}', namespace: '{{ .Release.Namespace }}' },
  tag: '{{ .Chart.AppVersion }}',
  // From 2.0 on, the server comes with the first Gateway.
  serviceType:
    '{{ if semverCompare "<2.0.0" .Chart.Version }}{{ .Values.service.type }}{{ else }}ClusterIP{{ end }}',
  laterType: '{{ if semverCompare ">=2.0.0" .Chart.Version }}{{ .Values.nginx.service.type }}{{ end }}',
  labels: {
    'app.kubernetes.io/instance': '{{ .Release.Name }}',
    'app.kubernetes.io/name': '{{ include "chart.name" . }}',
  },
}

/** Only in the company's registry of images. */
export const NGINX_REGISTRY: readonly PublishedChart[] = [
  {
    name: 'nginx-gateway-fabric',
    description: 'A gateway of the company behind nginx',
    versions: [
      ['2.3.0', '2.3.0'],
      ['2.2.1', '2.2.1'],
      ['1.6.2', '1.6.2'],
      ['1.5.1', '1.5.1'],
      ['1.4.0', '1.4.0'],
    ],
    values: 'service:\n  type: LoadBalancer\nnginx:\n  service:\n    type: LoadBalancer\n',
    files: [{ name: 'templates/objects.yaml', text: gatewayFabric(FABRIC).map(toYamlText).join('---\n') }],
  },
  ...NGINX_STABLE,
]

export const TRAEFIK: readonly PublishedChart[] = [
  {
    name: 'traefik',
    description: 'A reverse proxy that finds its services by itself',
    versions: [
      ['37.1.1', 'v3.5.1'],
      ['34.4.1', 'v3.3.4'],
      ['28.3.0', 'v3.0.4'],
    ],
    values: `deployment:
  replicas: 1
image:
  registry: docker.io
  repository: traefik
  tag: ""
ingressClass:
  enabled: true
  isDefaultClass: true
ports:
  web:
    port: 8000
    exposedPort: 80
    nodePort: ""
  websecure:
    port: 8443
    exposedPort: 443
    nodePort: ""
service:
  type: LoadBalancer
  annotations: {}
resources: {}
`,
    files: [
      ingressClass(
        '{{ include "chart.fullname" . }}',
        'traefik.io/ingress-controller',
        '.Values.ingressClass.enabled',
      ),
      ...['IngressRoute', 'Middleware', 'TLSOption'].map((kind) => ({
        name: `crds/traefik.io_${kind.toLowerCase()}s.yaml`,
        text: definition(`${kind.toLowerCase()}s.traefik.io`, kind, 'v1alpha1'),
      })),
      workload({
        replicas: '{{ .Values.deployment.replicas }}',
        image:
          '{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}',
        args: ['web', 'websecure'].map(
          (name) => `--entryPoints.${name}.address=:{{ .Values.ports.${name}.port }}/tcp`,
        ),
        ports: [
          { name: 'web', port: '{{ .Values.ports.web.port }}' },
          { name: 'websecure', port: '{{ .Values.ports.websecure.port }}' },
        ],
      }),
      service({
        ...{ type: '{{ .Values.service.type }}', settings: '.Values.service' },
        ports: [
          {
            name: 'web',
            port: '{{ .Values.ports.web.exposedPort }}',
            nodePort: '.Values.ports.web.nodePort',
          },
          {
            name: 'websecure',
            port: '{{ .Values.ports.websecure.exposedPort }}',
            nodePort: '.Values.ports.websecure.nodePort',
          },
        ],
      }),
    ],
  },
]

/** A definition that the values can switch off, and that is kept when the release goes. */
const switched = (plural: string, kind: string, condition: string, version = 'v1', scope = 'Namespaced') => ({
  name: `templates/crds/${plural}.yaml`,
  text: `{{- if ${condition} }}\n${definition(plural, kind, version, scope).replace('metadata:\n', 'metadata:\n  annotations:\n    helm.sh/resource-policy: keep\n')}{{- end }}\n`,
})

const argoImage =
  '{{ .Values.global.image.repository }}:{{ .Values.global.image.tag | default .Chart.AppVersion }}'
const argoPart = (component: string, settings: string, port: number) =>
  workload({
    ...{ component, settings, image: argoImage, ports: [{ name: 'http', port }] },
    ...{ replicas: `{{ ${settings}.replicas }}`, args: [`/usr/local/bin/argocd-${component}`] },
  })

/** Its settings have the same names in each release. */
const argoSettings = (
  [
    ['argocd-cm', 'ConfigMap', ''],
    ['argocd-rbac-cm', 'ConfigMap', ''],
    [
      'argocd-cmd-params-cm',
      'ConfigMap',
      'data:\n  {{- range $key, $value := .Values.configs.params }}\n  {{ $key }}: {{ $value | quote }}\n  {{- end }}\n',
    ],
    ['argocd-secret', 'Secret', 'type: Opaque\n'],
    // The server makes it when it starts for the first time.
    [
      'argocd-initial-admin-secret',
      'Secret',
      'type: Opaque\ndata:\n  password: {{ randAlphaNum 16 | b64enc | quote }}\n',
    ],
  ] as const
).map(([name, kind, rest]) => ({
  name: `templates/${name}.yaml`,
  text: `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n  namespace: {{ .Release.Namespace }}\n  labels:\n    app.kubernetes.io/part-of: argocd\n${rest}`,
}))

export const ARGO: readonly PublishedChart[] = [
  {
    name: 'argo-cd',
    description: 'Delivery from Git for Kubernetes',
    versions: [
      ...([
        ['10.1.1', 'v3.4.4'],
        ['9.1.10', 'v3.2.2'],
        ['9.1.4', 'v3.2.0'],
        ['8.5.8', 'v3.1.7'],
        ['8.0.17', 'v3.0.6'],
        ['7.9.1', 'v2.14.11'],
        ['7.8.28', 'v2.14.11'],
      ] as const),
      ...([
        ['7.7.16', 'v2.13.3'],
        ['7.7.3', 'v2.13.0'],
        ['7.6.8', 'v2.12.4'],
        ['7.3.11', 'v2.11.7'],
      ] as const),
    ],
    values: `nameOverride: argocd
global:
  image:
    repository: quay.io/argoproj/argocd
    tag: ""
crds:
  install: true
  keep: true
controller:
  replicas: 1
server:
  replicas: 1
  service:
    type: ClusterIP
    servicePortHttp: 80
  resources: {}
repoServer:
  replicas: 1
redis:
  enabled: true
applicationSet:
  replicas: 1
configs:
  params:
    server.insecure: false
`,
    files: [
      switched('applications.argoproj.io', 'Application', '.Values.crds.install', 'v1alpha1'),
      switched('applicationsets.argoproj.io', 'ApplicationSet', '.Values.crds.install', 'v1alpha1'),
      switched('appprojects.argoproj.io', 'AppProject', '.Values.crds.install', 'v1alpha1'),
      ...['application-controller', 'server', 'repo-server'].map((component) =>
        plain({ component }, 'v1', 'ServiceAccount'),
      ),
      ...argoSettings,
      argoPart('server', '.Values.server', 8080),
      service({
        ...{ component: 'server', type: '{{ .Values.server.service.type }}' },
        ports: [{ name: 'http', port: '{{ .Values.server.service.servicePortHttp }}' }],
      }),
      argoPart('repo-server', '.Values.repoServer', 8081),
      argoPart('applicationset-controller', '.Values.applicationSet', 7000),
      workload({
        ...{
          component: 'application-controller',
          kind: 'StatefulSet',
          settings: '.Values.controller',
          image: argoImage,
        },
        ...{ replicas: '{{ .Values.controller.replicas }}', ports: [{ name: 'metrics', port: 8082 }] },
      }),
      workload({
        ...{ component: 'redis', condition: '.Values.redis.enabled', settings: '.Values.redis' },
        ...{
          image: 'ecr-public.aws.com/docker/library/redis:7.2.8-alpine',
          ports: [{ name: 'redis', port: 6379 }],
        },
      }),
    ],
  },
]

const certManagerPart = (component: string | undefined, settings: string) =>
  workload({
    ...(component === undefined ? {} : { component }),
    ...{
      settings,
      replicas: `{{ ${settings}.replicaCount }}`,
      ports: [{ name: 'http-metrics', port: 9402 }],
    },
    image: `quay.io/jetstack/cert-manager-${component ?? 'controller'}:{{ .Chart.AppVersion }}`,
  })

export const JETSTACK: readonly PublishedChart[] = [
  {
    name: 'cert-manager',
    description: 'Certificates for Kubernetes, which renew themselves',
    versions: [
      ['v1.19.1', 'v1.19.1'],
      ['v1.18.2', 'v1.18.2'],
      ['v1.17.1', 'v1.17.1'],
      ['v1.16.2', 'v1.16.2'],
    ],
    values:
      'replicaCount: 1\ninstallCRDs: false\ncrds:\n  enabled: false\nwebhook:\n  replicaCount: 1\ncainjector:\n  replicaCount: 1\n',
    files: [
      ...[
        ['certificates', 'Certificate'],
        ['certificaterequests', 'CertificateRequest'],
        ['issuers', 'Issuer'],
      ].map(([plural = '', kind = '']) =>
        switched(`${plural}.cert-manager.io`, kind, 'or .Values.installCRDs .Values.crds.enabled'),
      ),
      switched(
        'clusterissuers.cert-manager.io',
        'ClusterIssuer',
        'or .Values.installCRDs .Values.crds.enabled',
        'v1',
        'Cluster',
      ),
      certManagerPart(undefined, '.Values'),
      certManagerPart('webhook', '.Values.webhook'),
      certManagerPart('cainjector', '.Values.cainjector'),
      service({ component: 'webhook', ports: [{ name: 'http-metrics', port: 443 }] }),
    ],
  },
]

export const PODINFO: readonly PublishedChart[] = [
  {
    name: 'podinfo',
    description: 'A small web program that shows facts about its Pod',
    versions: [
      ['6.9.2', '6.9.2'],
      ['6.8.0', '6.8.0'],
      ['6.7.1', '6.7.1'],
    ],
    values: `replicaCount: 1
image:
  repository: ghcr.io/stefanprodan/podinfo
  tag: ""
ui:
  message: ""
  color: "#34577c"
service:
  type: ClusterIP
  externalPort: 9898
resources: {}
`,
    files: [
      workload({
        ...{ replicas: '{{ .Values.replicaCount }}', ports: [{ name: 'http', port: 9898 }] },
        image: '{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}',
        env: {
          PODINFO_UI_COLOR: '{{ .Values.ui.color | quote }}',
          PODINFO_UI_MESSAGE: '{{ .Values.ui.message | quote }}',
        },
      }),
      service({
        type: '{{ .Values.service.type }}',
        ports: [{ name: 'http', port: '{{ .Values.service.externalPort }}' }],
      }),
    ],
  },
]
