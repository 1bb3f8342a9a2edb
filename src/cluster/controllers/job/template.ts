// Builds a Job's Pods from its template. Adds the tracking finalizer and, for an Indexed Job, puts the index
// in the name, hostname, labels, annotations and environment. Models addCompletionIndexEnvVariables and
// podGenerateNameWithIndex in pkg/controller/job/indexed_job_utils.go.

import type { Job } from '../../api/groups/batch.ts'
import type { Draft, Labels, Pod, PodSpec, PodTemplateSpec } from '../../api/objects.ts'
import { podFromTemplate } from '../workload/pods.ts'
import { COMPLETION_INDEX, JOB_TRACKING_FINALIZER } from './job-state.ts'

export const buildJobPod = (job: Job): Draft<Pod> =>
  podFromTemplate(job, withTrackingFinalizer(job.spec.template))

function withTrackingFinalizer(template: PodTemplateSpec): PodTemplateSpec {
  const { finalizers = [] } = template.metadata ?? {}
  if (finalizers.includes(JOB_TRACKING_FINALIZER)) return template
  return {
    ...template,
    metadata: { ...template.metadata, finalizers: [...finalizers, JOB_TRACKING_FINALIZER] },
  }
}

export function buildIndexedPod(job: Job, index: number, annotations: Labels): Draft<Pod> {
  const { name } = job.metadata
  const template = withTrackingFinalizer(job.spec.template)
  const pod = podFromTemplate(job, template, {
    labels: { [COMPLETION_INDEX]: String(index) },
    spec: { ...addCompletionIndexEnv(template.spec), hostname: `${name}-${index}` },
  })
  const podAnnotations = {
    ...template.metadata?.annotations,
    [COMPLETION_INDEX]: String(index),
    ...annotations,
  }
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      generateName: podGenerateNameWithIndex(name, index),
      annotations: podAnnotations,
    },
  }
}

/** A generated name has at most 63 characters, five of which are random. */
const MAX_GENERATE_NAME_LENGTH = 58

function podGenerateNameWithIndex(name: string, index: number): string {
  const suffix = `-${index}-`
  return name.slice(0, MAX_GENERATE_NAME_LENGTH - suffix.length) + suffix
}

const INDEX_ENV_NAME = 'JOB_COMPLETION_INDEX'
const INDEX_ENV_SOURCE = {
  fieldRef: { apiVersion: 'v1', fieldPath: `metadata.labels['${COMPLETION_INDEX}']` },
}

type Containers = PodSpec['containers']

function addCompletionIndexEnv(spec: PodSpec = { containers: [] }): Partial<PodSpec> {
  const add = (containers: Containers): Containers =>
    containers.map((container) =>
      container.env?.some(({ name }) => name === INDEX_ENV_NAME) === true
        ? container
        : {
            ...container,
            env: [...(container.env ?? []), { name: INDEX_ENV_NAME, valueFrom: INDEX_ENV_SOURCE }],
          },
    )
  const { containers, initContainers } = spec
  return { containers: add(containers), ...(initContainers && { initContainers: add(initContainers) }) }
}
