// The list of faults: active ones, and the catalogue.

export const faults = {
  active: 'Active now',
  none: 'Nothing is broken. Choose a fault, or right-click something in the picture.',
  since: (time: string) => `since ${time}`,
  left: (time: string) => `restores itself in ${time}`,
  restore: 'Restore',
  restoreNamed: (fault: string, target: string) => `Restore: ${fault}, ${target}`,
  catalogue: 'What can break',
  fault: 'Fault',
  target: 'Target',
  between: 'and',
  sideHint: 'all; or a,b',
  duration: 'For',
  durationHint: '2m, 40s; empty: until restored',
  inject: 'Break it',
  breaking: 'Breaking…',
  loading: 'Loading the catalogue…',
  failed: (reason: string) => `That didn’t work: ${reason}`,
  noTargets: 'There’s nothing here to break this way.',
}
