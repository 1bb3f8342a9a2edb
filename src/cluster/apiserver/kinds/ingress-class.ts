// IngressClass: names the controller that serves an Ingress. Models kubernetes/pkg/registry/networking/ingressclass and its
// printer. This cluster serves Ingresses of every class.
import type * as networkingV1 from 'kubernetes-types/networking/v1'
import type { Immutable, ObjectMeta, Stored } from '../../api/objects.ts'
import { resourceRef } from '../../api/resources.ts'
import { change } from '../pod-spec/fill.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, text } from './shared/columns.ts'
import { defineKind } from './shared/kind-definition.ts'

interface IngressClass extends Stored<'networking.k8s.io/v1', 'IngressClass', ObjectMeta> {
  readonly spec: Immutable<networkingV1.IngressClassSpec>
}

export const INGRESS_CLASSES = resourceRef<IngressClass>(
  'networking.k8s.io',
  'ingressclasses',
  'IngressClass',
  false,
)

export const ingressClassKind = defineKind(INGRESS_CLASSES, {
  columns: [NAME_COLUMN, text('Controller'), text('Parameters'), AGE_COLUMN],
  applyDefaults: (given) => change(given, 'spec', given.spec ?? {}),
  row: (given, now) => {
    const { controller = '', parameters } = given.spec
    const where = parameters === undefined ? undefined : `${parameters.kind}/${parameters.name}`
    return [given.metadata.name, controller, orNone(where), ageOf(given, now)]
  },
})
