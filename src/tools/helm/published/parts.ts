// The parts of which published charts are made here: a workload, a Service, an account with its rights. Each value is a template's
// text, such as `{{ .Values.replicaCount }}`, so that users can set what the real chart lets them set.
import { noticeFor } from '../../downloads/add-ons/objects.ts'
import type { ChartFile } from '../chart/chart.ts'
import { fitsVersion } from '../chart/dependencies.ts'
import { helpers } from '../chart/starter.ts'

/** A part of a chart. Its name follows that of the release. */
interface Part {
  /** Such as `server`; empty: the chart's main part. */
  readonly component?: string
  /** The value of the label `app.kubernetes.io/name`, if it isn't the chart's name. */
  readonly app?: string
  /** Its name, if it doesn't follow that of the chart. */
  readonly named?: string
  /** The value that must be true for the part to be there. */
  readonly condition?: string
}

interface Port {
  readonly name: string
  /** A number, or a template's text. */
  readonly port: string | number
  readonly target?: string | number
  readonly nodePort?: string
}

export interface Workload extends Part {
  readonly kind?: 'Deployment' | 'StatefulSet' | 'DaemonSet'
  readonly replicas?: string
  readonly image: string
  readonly container?: string
  readonly ports?: readonly Port[]
  readonly args?: readonly string[]
  /** Environment variables: plain values by their names. */
  readonly env?: Readonly<Record<string, string>>
  /** The path of the values with resources, node selector and so on, such as `.Values.controller`. */
  readonly settings?: string
  /** A value with the text of a file, which the container gets from a ConfigMap. */
  readonly given?: GivenFile
}

export interface GivenFile {
  /** Such as `.Values.serverBlock`. Where it is empty, there is no file. */
  readonly value: string
  /** The end of the ConfigMap's name, and the start of the file's. */
  readonly name: string
  readonly directory: string
}

const nameOf = ({ component = '', named }: Part): string =>
  named ?? `{{ include "chart.fullname" . }}${component === '' ? '' : `-${component}`}`

const selector = ({ component = '', app }: Part, margin: string): string =>
  [
    `app.kubernetes.io/name: ${app ?? '{{ include "chart.name" . }}'}`,
    'app.kubernetes.io/instance: {{ .Release.Name | quote }}',
    ...(component === '' ? [] : [`app.kubernetes.io/component: ${component}`]),
  ]
    .map((line) => `${margin}${line}\n`)
    .join('')

const labels = (part: Part, margin: string): string =>
  `${selector(part, margin)}${margin}app.kubernetes.io/managed-by: {{ .Release.Service }}
${margin}app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
${margin}helm.sh/chart: {{ include "chart.chart" . }}
`

const object = (part: Part, apiVersion: string, kind: string, rest: string): string => {
  const text = `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${nameOf(part)}
  namespace: {{ .Release.Namespace }}
  labels:
${labels(part, '    ')}${rest}`
  return part.condition === undefined ? text : `{{- if ${part.condition} }}\n${text}{{- end }}\n`
}

const file = (part: Part, kind: string, text: string): ChartFile => ({
  name: `templates/${part.component === undefined ? '' : `${part.component}-`}${kind}.yaml`,
  text,
})

const setting = (settings: string, key: string, margin: string): string =>
  `${margin}{{- with ${settings}.${key} }}\n${margin}${key}: {{- toYaml . | nindent ${margin.length + 2} }}\n${margin}{{- end }}\n`

/** Charts call it `image.pullPolicy`, if their image has more than a name. */
const PULL_POLICY = `        {{- if kindIs "map" .Values.image }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        {{- end }}
`

/** The file's text is part of the Pods' template, as a hash, so that a new text brings new Pods. */
const mounted = ({ value, name, directory }: GivenFile): string => `        {{- if ${value} }}
        volumeMounts:
        - name: ${name}-{{ sha256sum ${value} | trunc 8 }}
          mountPath: ${directory}
      volumes:
      - name: ${name}-{{ sha256sum ${value} | trunc 8 }}
        configMap:
          name: ${nameOf({ component: name })}
        {{- end }}
`

export const givenFile = ({ value, name }: GivenFile): ChartFile =>
  plain(
    { component: name, condition: value },
    'v1',
    'ConfigMap',
    `data:\n  ${name}.conf: |-\n    {{- tpl ${value} . | nindent 4 }}\n`,
  )

export function workload(part: Workload): ChartFile {
  const {
    kind = 'Deployment',
    replicas = '1',
    image,
    ports = [],
    args = [],
    env = {},
    settings = '.Values',
  } = part
  const container = part.container ?? (part.component || '{{ .Chart.Name }}')
  const shownPorts = ports.map(
    ({ name, port, target = port }) => `        - name: ${name}\n          containerPort: ${target}\n`,
  )
  const shownEnv = Object.entries(env).map(
    ([name, value]) => `        - name: ${name}\n          value: ${value}\n`,
  )
  const list = (key: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `        ${key}:\n${lines.join('')}`
  return file(
    part,
    kind.toLowerCase(),
    object(
      part,
      'apps/v1',
      kind,
      `spec:
${kind === 'DaemonSet' ? '' : `  replicas: ${replicas}\n`}${kind === 'StatefulSet' ? `  serviceName: ${nameOf(part)}\n` : ''}  selector:
    matchLabels:
${selector(part, '      ')}  template:
    metadata:
      labels:
${labels(part, '        ')}    spec:
${setting(settings, 'nodeSelector', '      ')}${setting(settings, 'tolerations', '      ')}${setting(settings, 'affinity', '      ')}      containers:
      - name: ${container}
        image: "${image}"
${PULL_POLICY}${args.length === 0 ? '' : `        args:\n${args.map((arg) => `        - ${arg}\n`).join('')}`}${list('env', shownEnv)}${list('ports', shownPorts)}${setting(settings, 'resources', '        ')}${part.given === undefined ? '' : mounted(part.given)}`,
    ),
  )
}

export interface Exposed extends Part {
  readonly type?: string
  readonly ports: readonly Port[]
  /** The path of the values with the Service's annotations. */
  readonly settings?: string
}

export function service(part: Exposed): ChartFile {
  const { type = 'ClusterIP', ports, settings } = part
  const annotations = settings === undefined ? '' : setting(settings, 'annotations', '  ')
  const lines = ports.map(
    ({ name, port, nodePort }) =>
      `  - name: ${name}\n    port: ${port}\n    targetPort: ${name}\n    protocol: TCP\n${
        nodePort === undefined ? '' : `    {{- with ${nodePort} }}\n    nodePort: {{ . }}\n    {{- end }}\n`
      }`,
  )
  return file(
    part,
    'service',
    object(
      part,
      'v1',
      'Service',
      `${annotations}spec:\n  type: ${type}\n  selector:\n${selector(part, '    ')}  ports:\n${lines.join('')}`,
    ),
  )
}

export const plain = (part: Part, apiVersion: string, kind: string, rest = ''): ChartFile =>
  file(part, kind.toLowerCase(), object(part, apiVersion, kind, rest))

/** A definition of a custom resource that takes any fields. */
export function definition(plural: string, kind: string, version = 'v1', scope = 'Namespaced'): string {
  const [name = '', ...group] = plural.split('.')
  const notice = noticeFor(group.join('.'), kind)
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}
spec:
  group: ${group.join('.')}
  names:
    kind: ${kind}
    listKind: ${kind}List
    plural: ${name}
    singular: ${kind.toLowerCase()}
  scope: ${scope}
  versions:
  - name: ${version}
    served: true
    storage: true
    schema:
      openAPIV3Schema:${notice === '' ? '' : `\n        description: "${notice}"`}
        type: object
        x-kubernetes-preserve-unknown-fields: true
`
}

export interface PublishedChart {
  readonly name: string
  readonly description: string
  /** The newest comes first. */
  readonly versions: readonly (readonly [version: string, appVersion: string])[]
  readonly values: string
  readonly files: readonly ChartFile[]
  /** Printed after an installation. */
  readonly notes?: string
}

export function filesOf(chart: PublishedChart, version: string): readonly ChartFile[] {
  // A release between those that are listed has the program of the next older one.
  const [, appVersion = ''] =
    chart.versions.find(([one]) => one === version || fitsVersion(`<${version}`, one)) ??
    chart.versions.at(-1) ??
    []
  const metadata = `apiVersion: v2\nname: ${chart.name}\ndescription: ${chart.description}\ntype: application\nversion: ${version}\nappVersion: "${appVersion}"\n`
  return [
    { name: 'Chart.yaml', text: metadata },
    { name: 'values.yaml', text: chart.values },
    { name: 'templates/_helpers.tpl', text: helpers('chart') },
    {
      name: 'templates/NOTES.txt',
      text: chart.notes ?? `{{ .Chart.Name }} {{ .Chart.Version }} is installed as {{ .Release.Name }}.\n`,
    },
    ...chart.files,
  ]
}
