// Charts of Bitnami: web servers and databases. Names, images, ports and the usual values are theirs.
import { SERVER_BLOCKS } from '../../../cluster/api/add-ons.ts'
import type { GivenFile, PublishedChart } from './parts.ts'
import { givenFile, plain, service, workload } from './parts.ts'

const IMAGE =
  '{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}'

const common = (repository: string, more: string): string => `image:
  registry: docker.io
  repository: bitnami/${repository}
  # Empty: the chart's appVersion.
  tag: ""
nameOverride: ""
fullnameOverride: ""
resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
${more}`

const SERVER_BLOCK: GivenFile = {
  value: '.Values.serverBlock',
  name: 'server-block',
  directory: SERVER_BLOCKS,
}

const webServer = (
  name: string,
  description: string,
  versions: PublishedChart['versions'],
): PublishedChart => ({
  name,
  description,
  versions,
  values: common(
    name,
    `replicaCount: 1
containerPorts:
  http: 8080
  https: 8443
service:
  type: LoadBalancer
  ports:
    http: 80
    https: 443
  nodePorts:
    http: ""
    https: ""
  annotations: {}
${name === 'nginx' ? '# A further server for the configuration of nginx.\nserverBlock: ""\n' : ''}`,
  ),
  files: [
    ...(name === 'nginx' ? [givenFile(SERVER_BLOCK)] : []),
    workload({
      ...(name === 'nginx' ? { given: SERVER_BLOCK } : {}),
      ...{ replicas: '{{ .Values.replicaCount }}', image: IMAGE, container: name },
      ports: [{ name: 'http', port: '{{ .Values.containerPorts.http }}' }],
    }),
    service({
      type: '{{ .Values.service.type }}',
      settings: '.Values.service',
      ports: [
        {
          name: 'http',
          port: '{{ .Values.service.ports.http }}',
          nodePort: '.Values.service.nodePorts.http',
        },
      ],
    }),
  ],
})

interface Database {
  readonly name: string
  readonly description: string
  readonly versions: PublishedChart['versions']
  readonly port: number
  readonly component: string
  /** The variable with the password, and the value in which users set it. */
  readonly password: readonly [variable: string, value: string]
}

function database({
  name,
  description,
  versions,
  port,
  component,
  password: [variable, value],
}: Database): PublishedChart {
  const [section = '', key = ''] = value.split('.')
  return {
    ...{ name, description, versions },
    values: common(
      name,
      `architecture: standalone
${section}:
  # Empty: a random one.
  ${key}: ""
primary:
  service:
    type: ClusterIP
    ports:
      ${name}: ${port}
  resources: {}
`,
    ),
    files: [
      plain(
        {},
        'v1',
        'Secret',
        `type: Opaque\ndata:\n  password: {{ .Values.${value} | default (randAlphaNum 10) | b64enc }}\n`,
      ),
      workload({
        ...{ kind: 'StatefulSet', image: IMAGE, container: name, component, settings: '.Values.primary' },
        ...{
          ports: [{ name, port }],
          env: { [variable]: `{{ .Values.${value} | default "changeme" | quote }}` },
        },
      }),
      service({
        ...{ component, type: '{{ .Values.primary.service.type }}' },
        ports: [{ name, port: `{{ .Values.primary.service.ports.${name} }}` }],
      }),
    ],
  }
}

const CHARTS: readonly PublishedChart[] = [
  webServer('apache', 'An HTTP server of the Apache Software Foundation', [
    ...([
      ['11.4.29', '2.4.65'],
      ['11.4.0', '2.4.64'],
      ['11.3.2', '2.4.63'],
    ] as const),
  ]),
  database({
    ...{ name: 'mysql', description: 'A relational database', port: 3306, component: 'primary' },
    ...{
      versions: [
        ['14.0.3', '9.4.0'],
        ['13.0.4', '9.3.0'],
        ['12.3.5', '8.4.5'],
      ],
      password: ['MYSQL_ROOT_PASSWORD', 'auth.rootPassword'],
    },
  }),
  webServer('nginx', 'A web server that can also be a reverse proxy and a load balancer', [
    ...([
      ['22.1.1', '1.29.1'],
      ['21.1.23', '1.29.1'],
      ['21.0.0', '1.29.0'],
      ['20.1.7', '1.28.0'],
    ] as const),
    ...([
      ['19.0.0', '1.27.4'],
      ['18.3.6', '1.27.4'],
      ['18.2.6', '1.27.3'],
      ['18.2.5', '1.27.2'],
      ['15.14.0', '1.25.4'],
    ] as const),
  ]),
  database({
    ...{ name: 'postgresql', description: 'An object-relational database', port: 5432, component: 'primary' },
    versions: [
      ['16.7.27', '17.6.0'],
      ['15.5.38', '16.4.0'],
      ['12.12.10', '15.4.0'],
    ],
    password: ['POSTGRES_PASSWORD', 'auth.postgresPassword'],
  }),
  database({
    ...{ name: 'redis', description: 'A data store in memory', port: 6379, component: 'master' },
    ...{
      versions: [
        ['22.0.7', '8.2.1'],
        ['21.2.14', '8.0.3'],
        ['20.13.4', '7.4.3'],
      ],
      password: ['REDIS_PASSWORD', 'auth.password'],
    },
  }),
]

/** All charts of Bitnami begin their notes in this way. */
const NOTES = `CHART NAME: {{ .Chart.Name }}
CHART VERSION: {{ .Chart.Version }}
APP VERSION: {{ .Chart.AppVersion }}

** Please be patient while the chart is being deployed **
`

export const BITNAMI: readonly PublishedChart[] = CHARTS.map((chart) => ({ notes: NOTES, ...chart }))
