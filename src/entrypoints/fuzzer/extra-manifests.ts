// Objects for the fuzzer's test cases: roles, high-priority Pods, CronJobs, custom resources and others that
// are not ordinary workloads.
import { encodeBase64 } from '../../linux/encodings/base64.ts'
import { derivePublicKey, encodeCertificateRequest } from '../../linux/encodings/x509.ts'
import type { Random } from '../../simulator/random-choices.ts'

export function buildCronJob(random: Random, name: string): object {
  const containers = [
    { name: 'main', image: 'busybox:1.37', command: ['sleep', random.pick(['5', '90'] as const)] },
  ]
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: {
      schedule: '* * * * *',
      concurrencyPolicy: random.pick(['Allow', 'Forbid', 'Forbid', 'Replace'] as const),
      jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers } } } },
    },
  }
}

/** The Pod named `urgent` gets a higher priority than the others. */
export function buildPriorityPod(random: Random, name: string): object {
  const resources = { requests: { cpu: `${random.integer(10, 18) * 100}m` } }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      priorityClassName: name === 'urgent' ? 'system-node-critical' : 'system-cluster-critical',
      containers: [{ name: 'main', image: 'nginx:1.29', resources }],
    },
  }
}

export function buildSigningRequest(name: string): object {
  const requestInfo = { subject: [['CN', name] as const], publicKey: derivePublicKey('') }
  return {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name },
    spec: {
      request: encodeBase64(encodeCertificateRequest(requestInfo, name)),
      signerName: 'kubernetes.io/kube-apiserver-client',
      usages: ['client auth'],
    },
  }
}

export const buildAggregatedViewRole = (name: string, resource: string): object => ({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRole',
  metadata: { name, labels: { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' } },
  rules: [{ apiGroups: ['*'], resources: [resource], verbs: ['get'] }],
})

const GROUP = 'stable.example.com'

export function buildCrd(): object {
  const names = { plural: 'crontabs', singular: 'crontab', kind: 'CronTab' }
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `crontabs.${GROUP}` },
    spec: {
      group: GROUP,
      scope: 'Namespaced',
      names,
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  }
}

export const buildCustomResource = (random: Random): object => ({
  apiVersion: `${GROUP}/v1`,
  kind: 'CronTab',
  metadata: { name: 'nightly' },
  spec: { replicas: random.integer(1, 9) },
})

export const buildNetworkPolicy = (app: string): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'closed' },
  spec: { podSelector: { matchLabels: { app } }, policyTypes: ['Ingress'] },
})
