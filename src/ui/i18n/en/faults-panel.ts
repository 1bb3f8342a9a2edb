// Messages for the Faults panel, which lists the active faults and the fault catalog.

export const faults = {
  active: 'Active now',
  none: 'No active faults. Choose a fault, or right-click an item in the diagram.',
  since: (time: string) => `since ${time}`,
  timeLeft: (time: string) => `auto-restores in ${time}`,
  restore: 'Restore',
  restoreNamed: (fault: string, target: string) => `Restore: ${fault}, ${target}`,
  catalog: 'Available faults',
  fault: 'Fault',
  target: 'Target',
  between: 'and',
  sideHint: 'all or a,b',
  duration: 'Duration',
  durationHint: 'e.g. 40s (empty = indefinite)',
  inject: 'Inject fault',
  injecting: 'Injecting…',
  loading: 'Loading faults…',
  failed: (reason: string) => `Operation failed: ${reason}`,
  noTargets: 'This cluster has no target for this fault.',
}
