// Charts that bring one controller each, with the kinds that it handles. Their values are those that nearly all of them share.
import type { PublishedChart } from './parts.ts'
import { definition, plain, service, workload } from './parts.ts'

interface Controller {
  readonly name: string
  readonly description: string
  readonly version: string
  readonly appVersion: string
  readonly image: string
  readonly port: number
  /** `Kind plurals.group version`; a star marks kinds outside of namespaces. */
  readonly kinds?: readonly string[]
  readonly isDaemonSet?: true
}

const crd = (text: string): { readonly name: string; readonly text: string } => {
  const [kind = '', plural = '', version = 'v1'] = text.replace(' *', '').split(' ')
  const scope = text.includes('*') ? 'Cluster' : 'Namespaced'
  return { name: `crds/${plural}.yaml`, text: definition(plural, kind, version, scope) }
}

const VALUES = (image: string): string => `replicaCount: 1
image:
  repository: ${image}
  tag: ""
  pullPolicy: IfNotPresent
serviceAccount:
  create: true
service:
  type: ClusterIP
  port: 443
resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
args: []
`

const chartOf = ({
  name,
  description,
  version,
  appVersion,
  image,
  port,
  kinds = [],
  isDaemonSet,
}: Controller): PublishedChart => ({
  ...{ name, description, versions: [[version, appVersion]], values: VALUES(image) },
  files: [
    ...kinds.map(crd),
    plain({}, 'v1', 'ServiceAccount'),
    workload({
      ...(isDaemonSet === true ? { kind: 'DaemonSet' } : { replicas: '{{ .Values.replicaCount }}' }),
      image: '{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}',
      ports: [{ name: 'https', port }],
    }),
    service({
      type: '{{ .Values.service.type }}',
      ports: [{ name: 'https', port: '{{ .Values.service.port }}' }],
    }),
  ],
})

const METRICS: PublishedChart = {
  ...{
    name: 'metrics-server',
    description: 'Collects the use of processors and memory for kubectl top and for autoscalers',
  },
  versions: [
    ['3.13.0', '0.8.0'],
    ['3.12.2', '0.7.2'],
  ],
  values: `replicas: 1
image:
  repository: registry.k8s.io/metrics-server/metrics-server
  tag: ""
containerPort: 10250
defaultArgs:
  - --cert-dir=/tmp
  - --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
  - --kubelet-use-node-status-port
  - --metric-resolution=15s
args: []
service:
  type: ClusterIP
  port: 443
apiService:
  create: true
  insecureSkipTLSVerify: true
resources: {}
`,
  files: [
    plain({}, 'v1', 'ServiceAccount'),
    workload({
      ...{
        replicas: '{{ .Values.replicas }}',
        ports: [{ name: 'https', port: '{{ .Values.containerPort }}' }],
      },
      image: '{{ .Values.image.repository }}:{{ .Values.image.tag | default (print "v" .Chart.AppVersion) }}',
      args: ['--secure-port={{ .Values.containerPort }}'],
    }),
    service({
      type: '{{ .Values.service.type }}',
      ports: [{ name: 'https', port: '{{ .Values.service.port }}' }],
    }),
    {
      name: 'templates/apiservice.yaml',
      text: `{{- if .Values.apiService.create }}
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.metrics.k8s.io
spec:
  group: metrics.k8s.io
  groupPriorityMinimum: 100
  insecureSkipTLSVerify: {{ .Values.apiService.insecureSkipTLSVerify }}
  service:
    name: {{ include "chart.fullname" . }}
    namespace: {{ .Release.Namespace }}
  version: v1beta1
  versionPriority: 100
{{- end }}
`,
    },
  ],
}

/** By the addresses of their repositories. */
export const CONTROLLERS: Readonly<Record<string, readonly PublishedChart[]>> = {
  'kubernetes-sigs.github.io/metrics-server': [METRICS],
  'kedacore.github.io/charts': [
    chartOf({
      ...{
        name: 'keda',
        description: 'Event-based autoscaler for workloads',
        version: '2.18.1',
        appVersion: '2.18.1',
      },
      ...{ image: 'ghcr.io/kedacore/keda', port: 9443 },
      kinds: [
        'ScaledObject scaledobjects.keda.sh v1alpha1',
        'ScaledJob scaledjobs.keda.sh v1alpha1',
        'TriggerAuthentication triggerauthentications.keda.sh v1alpha1',
      ],
    }),
  ],
  'kyverno.github.io/kyverno': [
    chartOf({
      ...{
        name: 'kyverno',
        description: 'Policies as objects of Kubernetes',
        version: '3.5.2',
        appVersion: 'v1.15.2',
      },
      ...{ image: 'reg.kyverno.io/kyverno/kyverno', port: 9443 },
      kinds: ['ClusterPolicy clusterpolicies.kyverno.io *', 'Policy policies.kyverno.io'],
    }),
  ],
  'open-policy-agent.github.io/gatekeeper/charts': [
    chartOf({
      ...{ name: 'gatekeeper', description: 'Policies in Rego', version: '3.20.1', appVersion: 'v3.20.1' },
      ...{ image: 'openpolicyagent/gatekeeper', port: 8443 },
      kinds: ['ConstraintTemplate constrainttemplates.templates.gatekeeper.sh *'],
    }),
  ],
  'metallb.github.io/metallb': [
    chartOf({
      ...{
        name: 'metallb',
        description: 'Load balancers for clusters without a cloud',
        version: '0.15.2',
        appVersion: 'v0.15.2',
      },
      ...{ image: 'quay.io/metallb/controller', port: 9443 },
      kinds: [
        'IPAddressPool ipaddresspools.metallb.io v1beta1',
        'L2Advertisement l2advertisements.metallb.io v1beta1',
      ],
    }),
  ],
  'openebs.github.io/charts': [
    chartOf({
      ...{
        name: 'openebs',
        description: 'Storage on the disks of nodes',
        version: '3.10.0',
        appVersion: '3.10.0',
      },
      ...{ image: 'openebs/provisioner-localpv', port: 8080 },
    }),
  ],
  'falcosecurity.github.io/charts': [
    chartOf({
      ...{
        name: 'falco',
        description: 'Watches what programs do on nodes',
        version: '7.0.0',
        appVersion: '0.42.0',
      },
      ...{ image: 'docker.io/falcosecurity/falco', port: 8765, isDaemonSet: true },
    }),
  ],
  'helm.cilium.io': [
    chartOf({
      ...{ name: 'cilium', description: 'Networking with eBPF', version: '1.18.4', appVersion: 'v1.18.4' },
      ...{ image: 'quay.io/cilium/cilium', port: 4244, isDaemonSet: true },
      kinds: [
        'CiliumNetworkPolicy ciliumnetworkpolicies.cilium.io v2',
        'CiliumClusterwideNetworkPolicy ciliumclusterwidenetworkpolicies.cilium.io v2 *',
      ],
    }),
  ],
  'charts.external-secrets.io': [
    chartOf({
      ...{
        name: 'external-secrets',
        description: 'Secrets from other stores',
        version: '1.0.0',
        appVersion: 'v1.0.0',
      },
      ...{ image: 'ghcr.io/external-secrets/external-secrets', port: 10250 },
      kinds: [
        'ExternalSecret externalsecrets.external-secrets.io',
        'SecretStore secretstores.external-secrets.io',
        'ClusterSecretStore clustersecretstores.external-secrets.io *',
      ],
    }),
  ],
  'bitnami-labs.github.io/sealed-secrets': [
    chartOf({
      ...{
        name: 'sealed-secrets',
        description: 'Secrets that can lie in Git',
        version: '2.17.9',
        appVersion: '0.33.1',
      },
      ...{ image: 'docker.io/bitnami/sealed-secrets-controller', port: 8080 },
      kinds: ['SealedSecret sealedsecrets.bitnami.com v1alpha1'],
    }),
  ],
  'kubernetes.github.io/dashboard': [
    chartOf({
      ...{
        name: 'kubernetes-dashboard',
        description: 'A web page for clusters',
        version: '7.14.0',
        appVersion: '1.7.0',
      },
      ...{ image: 'docker.io/kubernetesui/dashboard-web', port: 8000 },
    }),
  ],
  'kubernetes-sigs.github.io/nfs-subdir-external-provisioner': [
    chartOf({
      ...{
        name: 'nfs-subdir-external-provisioner',
        description: 'Volumes in folders of an NFS server',
        version: '4.0.18',
        appVersion: 'v4.0.2',
      },
      ...{ image: 'registry.k8s.io/sig-storage/nfs-subdir-external-provisioner', port: 8080 },
    }),
  ],
  'helm.releases.hashicorp.com': [
    chartOf({
      ...{ name: 'vault', description: 'A store of secrets', version: '0.31.0', appVersion: '1.20.4' },
      ...{ image: 'hashicorp/vault', port: 8200 },
    }),
  ],
}
