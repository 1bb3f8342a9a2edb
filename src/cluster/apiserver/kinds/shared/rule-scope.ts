// The default of rules that name resources, in policies and in webhooks.
import { fill, mapShared } from '../../strategy/fill.ts'

/** The model types of Kubernetes lack the field. */
type Scoped<T> = T & { readonly scope?: string }

export const scoped = <T extends object>(rules: readonly T[]): readonly T[] =>
  mapShared(rules, (rule) => fill<Scoped<T>>(rule, { scope: '*' } as Partial<Scoped<T>>))
