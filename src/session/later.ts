// Loads the parts of the session that a lesson can begin without: the log, the sequence, the inspector, exports, the checks, the
// readers of files and links, and some programs. They arrive after the first picture, or before the first call that needs them.

import { loadTools } from '../computer/programs/load-tools.ts'

export type Later = Awaited<ReturnType<typeof loadLater>>

export async function loadLater() {
  const [
    log,
    hints,
    diagnosis,
    trials,
    sequence,
    inspector,
    state,
    exports,
    checks,
    files,
    links,
    replay,
    calls,
  ] = await Promise.all([
    import('./log/index.ts'),
    import('./hints/line-hint.ts'),
    import('./diagnosis/index.ts'),
    import('./lesson/trials.ts'),
    import('./sequence/index.ts'),
    import('./showing/inspect.ts'),
    import('./showing/cluster-state.ts'),
    import('./showing/exports.ts'),
    import('./showing/checks-at.ts'),
    import('./scenario/scenario-file.ts'),
    import('./outside/shared-link.ts'),
    import('./history/replay.ts'),
    import('./outside/call-schemas.ts'),
    loadTools(),
  ])
  return {
    log: log.log,
    forecast: log.forecast,
    logView: log.logView,
    replayWithout: log.replayWithout,
    lineHint: hints.lineHint,
    diagnose: diagnosis.diagnoseAtCursor,
    trialsOf: trials.trialsOf,
    sequenceOf: sequence.sequenceOf,
    inspect: inspector.inspect,
    clusterState: state.clusterState,
    exportAs: exports.exportAs,
    checkEntries: checks.checkEntries,
    checksAt: checks.checksAt,
    parseScenario: files.parseScenario,
    parseImages: files.parseImages,
    readShared: links.readShared,
    restore: replay.restore,
    checkCall: calls.checkCall,
  }
}
