// The `networking.k8s.io` API group: Ingresses, their classes and NetworkPolicies.

import type * as networkingV1 from 'kubernetes-types/networking/v1'
import type { Immutable, ObjectMeta, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'

export type IngressSpec = Immutable<networkingV1.IngressSpec>
export type IngressBackend = Immutable<networkingV1.IngressBackend>

export interface Ingress extends StoredObject<'networking.k8s.io/v1', 'Ingress', ObjectMeta> {
  readonly spec: IngressSpec
  readonly status: Immutable<networkingV1.IngressStatus>
}

export const INGRESSES = resourceRef<Ingress>('networking.k8s.io', 'ingresses', 'Ingress')

export interface IngressClass extends StoredObject<'networking.k8s.io/v1', 'IngressClass', ObjectMeta> {
  readonly spec: Immutable<networkingV1.IngressClassSpec>
}

export const INGRESS_CLASSES = resourceRef<IngressClass>(
  'networking.k8s.io',
  'ingressclasses',
  'IngressClass',
  false,
)

export type NetworkPolicySpec = Immutable<networkingV1.NetworkPolicySpec>

export interface NetworkPolicy extends StoredObject<'networking.k8s.io/v1', 'NetworkPolicy', ObjectMeta> {
  readonly spec: NetworkPolicySpec
}

export const NETWORK_POLICIES = resourceRef<NetworkPolicy>(
  'networking.k8s.io',
  'networkpolicies',
  'NetworkPolicy',
)
