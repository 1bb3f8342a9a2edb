// The types and defaults that admission policies and their bindings share.

import type * as admissionV1 from 'kubernetes-types/admissionregistration/v1'
import type { Immutable } from '../../../api/objects.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { withDefaultScope } from './rule-scope.ts'

export const GROUP = 'admissionregistration.k8s.io'
export type Version = `${typeof GROUP}/v1`

export type MatchResources = Immutable<admissionV1.MatchResources>

export const defaultMatchResources = (match: MatchResources | undefined): MatchResources | undefined =>
  match &&
  fillDefaults(
    withField(
      withField(match, 'resourceRules', match.resourceRules && withDefaultScope(match.resourceRules)),
      'excludeResourceRules',
      match.excludeResourceRules && withDefaultScope(match.excludeResourceRules),
    ),
    {
      matchPolicy: 'Equivalent',
      namespaceSelector: {},
      objectSelector: {},
    },
  )
