// The pages that the explorer visits, one or more of each kind.

export const PLACES = {
  exam: 'exam=developer&seed=7',
  lab: 'scenario=lab&nodes=2&etcd=1',
  start: '',
  exercise: 'exercises=practice&exercise=first-steps/one-address',
  challenge: 'scenario=why-kubernetes&task=five-copies',
  lesson: 'scenario=first-commands',
  creation: 'scenario=pod-creation',
  link: 'off=node-2',
  presentation: 'present=1',
  incident: 'incident=1',
  application: 'scenario=lab&application=shop',
  comparison: 'compare=pending',
  experiment: 'scenario=rolling-update&experiment=1',
  exercises: 'exercises=practice',
  progress: 'progress=1',
  results: 'results=1',
  teach: 'teach=1',
  test: 'test=1',
  notes: 'notes=1',
} as const

export type Place = keyof typeof PLACES

/** A sequence begins in one of these. Most work is at stake in the first few, so they come up twice. */
export const FIRST_PLACES = [...Object.keys(PLACES), ...Object.keys(PLACES).slice(0, 4)] as Place[]

/** Returns the kind of page that a URL opens, if it matters for what a user can do there. */
export function classify(url: string): 'exam' | 'exercise' | 'challenge' | 'lab' | 'other' {
  const query = new URL(url).searchParams
  if (query.has('present')) return 'other'
  if (query.has('exam')) return 'exam'
  if (query.has('exercise')) return 'exercise'
  if (query.get('task') === 'five-copies') return 'challenge'
  return query.get('scenario') === 'lab' ? 'lab' : 'other'
}
