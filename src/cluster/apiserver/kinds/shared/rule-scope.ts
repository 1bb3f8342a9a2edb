// Defaults the `scope` of resource rules in admission policies and webhooks.
import { fillDefaults, mapCopyOnWrite } from '../../strategy/defaulting.ts'

/** Adds `scope`, which is missing from the Kubernetes model types. */
type WithScope<T> = T & { readonly scope?: string }

export const withDefaultScope = <T extends object>(rules: readonly T[]): readonly T[] =>
  mapCopyOnWrite(rules, (rule) => fillDefaults<WithScope<T>>(rule, { scope: '*' } as Partial<WithScope<T>>))
