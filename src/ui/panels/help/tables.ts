// The entries of the help dialog, in order. Their texts are in the catalogue. Keys and Kubernetes' own terms are the same in
// every language.

import type { LateCatalogue } from '../../i18n/catalogue.ts'
import type { AltCommand } from '../../keyboard/keys.ts'
import { altKeys } from '../../keyboard/keys.ts'

type HelpTexts = LateCatalogue['help']

export const keyRows: readonly (readonly [keys: readonly string[], name: keyof HelpTexts['key']])[] = [
  [['Space', '→', 'PgDn'], 'goOn'],
  [['←', 'PgUp'], 'goBack'],
  [['Space'], 'play'],
  [['→'], 'next'],
  [['←'], 'previous'],
  [['Shift + →', 'Shift + ←'], 'step'],
  [['Ctrl + →'], 'quiet'],
  [['Home', 'End'], 'ends'],
  [['B', '.'], 'blank'],
  [['Esc'], 'escape'],
  [['?'], 'help'],
  [['Shift + F10'], 'menu'],
  ...Object.entries(altKeys).map(([command, key]) => [[`Alt + ${key}`], command as AltCommand] as const),
]

export type SignName = keyof HelpTexts['signs']

export const signNames: readonly SignName[] = [
  'watch',
  'request',
  'packet',
  'other',
  'lost',
  'leader',
  'follower',
  'candidate',
  'dead',
  'ghost',
  'sandbox',
  'running',
  'gap',
]

export const componentColours = [
  ['api', 'kube-apiserver'],
  ['etcd', 'etcd'],
  ['sched', 'kube-scheduler'],
  ['ctrl', 'kube-controller-manager'],
  ['node', 'node'],
] as const

export const termNames: readonly (readonly [key: keyof HelpTexts['terms'], term: string])[] = [
  ['apiserver', 'kube-apiserver'],
  ['etcd', 'etcd'],
  ['raft', 'Raft'],
  ['term', 'term'],
  ['commit', 'commit'],
  ['quorum', 'quorum'],
  ['resourceVersion', 'resourceVersion'],
  ['listWatch', 'list and watch'],
  ['informer', 'informer'],
  ['reconcile', 'reconcile'],
  ['controller', 'controller'],
  ['scheduler', 'kube-scheduler'],
  ['binding', 'binding'],
  ['kubelet', 'kubelet'],
  ['pod', 'Pod'],
  ['sandbox', 'sandbox'],
  ['cri', 'CRI'],
  ['cni', 'CNI'],
  ['replicaSet', 'ReplicaSet'],
  ['deployment', 'Deployment'],
  ['endpointSlice', 'EndpointSlice'],
  ['lease', 'Lease'],
  ['taint', 'taint'],
  ['admission', 'admission'],
]
