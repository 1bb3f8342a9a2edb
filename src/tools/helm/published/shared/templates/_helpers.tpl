{{/* The chart's name, or the one that replaces it. */}}
{{- define "chart.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of most objects: release and chart, without saying the same twice. */}}
{{- define "chart.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name }}
{{- $usual := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) }}
{{- .Values.fullnameOverride | default $usual | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Name and version of the chart, as a label can hold them. */}}
{{- define "chart.chart" -}}
{{- print .Chart.Name "-" .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels that select the Pods of one part. Takes a dict with "root", and optionally "component" and "name". */}}
{{- define "chart.partSelector" -}}
app.kubernetes.io/name: {{ .name | default (include "chart.name" .root) }}
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- with .component }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/* The labels of all objects of one part. Takes the same dict. */}}
{{- define "chart.partLabels" -}}
{{ include "chart.partSelector" . }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
helm.sh/chart: {{ include "chart.chart" .root }}
{{- end }}
