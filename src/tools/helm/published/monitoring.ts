// Charts for monitoring: Prometheus with its exporters, and Grafana.
import type { PublishedChart } from './parts.ts'
import { definition, plain, service, workload } from './parts.ts'

/** Charts within a chart are named by the release. */
const within = (name: string): string => `{{ .Release.Name }}-${name}`

/** The name of the stack leaves room for what follows it. */
const STACK = '{{ include "chart.fullname" . | trunc 26 | trimSuffix "-" }}'

/** The exporters that both charts with Prometheus install, each with a switch. */
const exporters = [
  workload({
    ...{
      component: 'kube-state-metrics',
      named: within('kube-state-metrics'),
      app: 'kube-state-metrics',
      condition: '(index .Values "kube-state-metrics").enabled',
    },
    ...{
      image: 'registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0',
      ports: [{ name: 'http', port: 8080 }],
    },
    settings: '(index .Values "kube-state-metrics")',
  }),
  service({
    ...{
      component: 'kube-state-metrics',
      named: within('kube-state-metrics'),
      app: 'kube-state-metrics',
      condition: '(index .Values "kube-state-metrics").enabled',
    },
    ports: [{ name: 'http', port: 8080 }],
  }),
  workload({
    ...{ component: 'prometheus-node-exporter', app: 'prometheus-node-exporter', kind: 'DaemonSet' },
    named: within('prometheus-node-exporter'),
    ...{
      condition: '(index .Values "prometheus-node-exporter").enabled',
      settings: '(index .Values "prometheus-node-exporter")',
    },
    ...{
      image: 'quay.io/prometheus/node-exporter:v1.9.1',
      container: 'node-exporter',
      ports: [{ name: 'metrics', port: 9100 }],
    },
  }),
  service({
    ...{ component: 'prometheus-node-exporter', app: 'prometheus-node-exporter' },
    named: within('prometheus-node-exporter'),
    ...{
      condition: '(index .Values "prometheus-node-exporter").enabled',
      ports: [{ name: 'metrics', port: 9100 }],
    },
  }),
]

const EXPORTER_VALUES = `kube-state-metrics:
  enabled: true
prometheus-node-exporter:
  enabled: true
`

const prometheus: PublishedChart = {
  name: 'prometheus',
  description: 'A monitoring system with a database of time series',
  versions: [
    ['27.39.0', 'v3.6.0'],
    ['27.5.1', 'v3.2.1'],
    ['25.27.0', 'v2.54.1'],
  ],
  values: `server:
  replicaCount: 1
  image:
    repository: quay.io/prometheus/prometheus
    tag: ""
  persistentVolume:
    enabled: true
    size: 8Gi
  retention: 15d
  service:
    type: ClusterIP
    servicePort: 80
  resources: {}
alertmanager:
  enabled: true
${EXPORTER_VALUES}prometheus-pushgateway:
  enabled: true
`,
  files: [
    plain({ component: 'server' }, 'v1', 'ServiceAccount'),
    plain(
      { component: 'server' },
      ...([
        'v1',
        'ConfigMap',
        'data:\n  prometheus.yml: |\n    global:\n      scrape_interval: 1m\n',
      ] as const),
    ),
    plain(
      { component: 'server', condition: '.Values.server.persistentVolume.enabled' },
      ...(['v1', 'PersistentVolumeClaim'] as const),
      'spec:\n  accessModes: [ReadWriteOnce]\n  resources:\n    requests:\n      storage: {{ .Values.server.persistentVolume.size }}\n',
    ),
    workload({
      ...{ component: 'server', container: 'prometheus-server', settings: '.Values.server' },
      replicas: '{{ .Values.server.replicaCount }}',
      image:
        '{{ .Values.server.image.repository }}:{{ .Values.server.image.tag | default .Chart.AppVersion }}',
      args: [
        '--storage.tsdb.retention.time={{ .Values.server.retention }}',
        '--config.file=/etc/prometheus/prometheus.yml',
      ],
      ports: [{ name: 'http', port: 9090 }],
    }),
    service({
      ...{ component: 'server', type: '{{ .Values.server.service.type }}' },
      ports: [{ name: 'http', port: '{{ .Values.server.service.servicePort }}' }],
    }),
    workload({
      ...{
        component: 'alertmanager',
        named: within('alertmanager'),
        app: 'alertmanager',
        kind: 'StatefulSet',
        condition: '.Values.alertmanager.enabled',
      },
      ...{
        image: 'quay.io/prometheus/alertmanager:v0.28.1',
        ports: [{ name: 'http', port: 9093 }],
        settings: '.Values.alertmanager',
      },
    }),
    workload({
      ...{ component: 'prometheus-pushgateway', app: 'prometheus-pushgateway' },
      named: within('prometheus-pushgateway'),
      ...{
        condition: '(index .Values "prometheus-pushgateway").enabled',
        settings: '(index .Values "prometheus-pushgateway")',
      },
      ...{ image: 'quay.io/prometheus/pushgateway:v1.11.1', ports: [{ name: 'http', port: 9091 }] },
    }),
    ...exporters,
  ],
}

const stack: PublishedChart = {
  name: 'kube-prometheus-stack',
  description: 'Prometheus with its operator, Alertmanager, Grafana and exporters',
  versions: [
    ['77.12.0', 'v0.85.0'],
    ['70.4.2', 'v0.81.0'],
    ['61.3.2', 'v0.75.1'],
  ],
  values: `grafana:
  enabled: true
  adminPassword: prom-operator
  service:
    type: ClusterIP
    port: 80
alertmanager:
  enabled: true
prometheus:
  enabled: true
  service:
    type: ClusterIP
    port: 9090
  prometheusSpec:
    replicas: 1
    retention: 10d
prometheusOperator:
  enabled: true
${EXPORTER_VALUES}`,
  files: [
    ...[
      ['alertmanagers', 'Alertmanager'],
      ['podmonitors', 'PodMonitor'],
      ['prometheuses', 'Prometheus'],
      ['prometheusrules', 'PrometheusRule'],
      ['servicemonitors', 'ServiceMonitor'],
    ].map(([plural = '', kind = '']) => ({
      name: `crds/crd-${plural}.yaml`,
      text: definition(`${plural}.monitoring.coreos.com`, kind),
    })),
    workload({
      ...{
        component: 'operator',
        named: `${STACK}-operator`,
        container: 'kube-prometheus-stack',
        condition: '.Values.prometheusOperator.enabled',
        settings: '.Values.prometheusOperator',
      },
      ...{
        image: 'quay.io/prometheus-operator/prometheus-operator:{{ .Chart.AppVersion }}',
        ports: [{ name: 'https', port: 10250 }],
      },
    }),
    workload({
      ...{
        component: 'prometheus',
        app: 'prometheus',
        kind: 'StatefulSet',
        condition: '.Values.prometheus.enabled',
      },
      named: `prometheus-${STACK}-prometheus`,
      ...{
        replicas: '{{ .Values.prometheus.prometheusSpec.replicas }}',
        settings: '.Values.prometheus.prometheusSpec',
      },
      ...{ image: 'quay.io/prometheus/prometheus:v3.6.0', ports: [{ name: 'http-web', port: 9090 }] },
    }),
    service({
      ...{
        component: 'prometheus',
        app: 'prometheus',
        named: `${STACK}-prometheus`,
        condition: '.Values.prometheus.enabled',
        type: '{{ .Values.prometheus.service.type }}',
      },
      ports: [{ name: 'http-web', port: '{{ .Values.prometheus.service.port }}' }],
    }),
    workload({
      ...{
        component: 'alertmanager',
        app: 'alertmanager',
        named: `alertmanager-${STACK}-alertmanager`,
        kind: 'StatefulSet',
        condition: '.Values.alertmanager.enabled',
        settings: '.Values.alertmanager',
      },
      ...{ image: 'quay.io/prometheus/alertmanager:v0.28.1', ports: [{ name: 'http-web', port: 9093 }] },
    }),
    service({
      ...{
        component: 'alertmanager',
        app: 'alertmanager',
        named: `${STACK}-alertmanager`,
        condition: '.Values.alertmanager.enabled',
        ports: [{ name: 'http-web', port: 9093 }],
      },
    }),
    workload({
      ...{
        component: 'grafana',
        named: within('grafana'),
        app: 'grafana',
        condition: '.Values.grafana.enabled',
        settings: '.Values.grafana',
      },
      ...{ image: 'docker.io/grafana/grafana:12.1.1', ports: [{ name: 'http', port: 3000 }] },
      env: { GF_SECURITY_ADMIN_PASSWORD: '{{ .Values.grafana.adminPassword | quote }}' },
    }),
    service({
      ...{ component: 'grafana', app: 'grafana', condition: '.Values.grafana.enabled' },
      named: within('grafana'),
      ...{
        type: '{{ .Values.grafana.service.type }}',
        ports: [{ name: 'http', port: '{{ .Values.grafana.service.port }}' }],
      },
    }),
    plain(
      { component: 'grafana', named: within('grafana'), condition: '.Values.grafana.enabled' },
      ...(['v1', 'Secret'] as const),
      'stringData:\n  admin-user: admin\n  admin-password: {{ .Values.grafana.adminPassword | quote }}\n',
    ),
    ...['prometheus', 'alertmanager'].map((component) => ({
      ...service({
        ...{ component, named: `${component}-operated`, condition: `.Values.${component}.enabled` },
        type: 'ClusterIP\n  clusterIP: None',
        ports: [{ name: 'http-web', port: component === 'prometheus' ? 9090 : 9093 }],
      }),
      name: `templates/${component}-operated.yaml`,
    })),
    ...exporters,
  ],
}

const nodeExporter: PublishedChart = {
  name: 'prometheus-node-exporter',
  description: 'An exporter for the figures of machines',
  versions: [
    ['4.48.0', '1.9.1'],
    ['4.45.2', '1.9.1'],
  ],
  values: `image:
  registry: quay.io
  repository: prometheus/node-exporter
  tag: ""
service:
  type: ClusterIP
  port: 9100
  targetPort: 9100
resources: {}
`,
  files: [
    workload({
      ...{ kind: 'DaemonSet', container: 'node-exporter' },
      image:
        '{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default (print "v" .Chart.AppVersion) }}',
      args: ['--web.listen-address=[$(HOST_IP)]:{{ .Values.service.port }}'],
      ports: [{ name: 'metrics', port: '{{ .Values.service.targetPort }}' }],
    }),
    service({
      type: '{{ .Values.service.type }}',
      ports: [{ name: 'metrics', port: '{{ .Values.service.port }}' }],
    }),
  ],
}

export const PROMETHEUS: readonly PublishedChart[] = [stack, prometheus, nodeExporter]

export const GRAFANA: readonly PublishedChart[] = [
  {
    name: 'grafana',
    description: 'Dashboards for figures from many sources',
    versions: [
      ['10.0.0', '12.1.1'],
      ['9.4.5', '12.1.1'],
      ['8.10.4', '11.5.2'],
    ],
    values: `replicas: 1
image:
  registry: docker.io
  repository: grafana/grafana
  tag: ""
service:
  type: ClusterIP
  port: 80
  nodePort: ""
adminUser: admin
adminPassword: ""
persistence:
  enabled: false
resources: {}
`,
    files: [
      plain(
        {},
        ...(['v1', 'Secret'] as const),
        'type: Opaque\ndata:\n  admin-user: {{ .Values.adminUser | b64enc }}\n  admin-password: {{ .Values.adminPassword | default (randAlphaNum 40) | b64enc }}\n',
      ),
      workload({
        replicas: '{{ .Values.replicas }}',
        image:
          '{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}',
        ports: [{ name: 'http', port: 3000 }],
      }),
      service({
        type: '{{ .Values.service.type }}',
        ports: [{ name: 'http', port: '{{ .Values.service.port }}', nodePort: '.Values.service.nodePort' }],
      }),
    ],
  },
]
