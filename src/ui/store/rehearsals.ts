// The entry point to the "Will it survive?" report, which is in `features/rehearsals` and loads on demand.

import { useMode } from './mode.ts'

/**
 * Opens the report, which simulates failures against the user's files if the session is running them, and
 * against the cluster built by the session's history otherwise.
 */
export const openReport = (): void => useMode.setState({ report: true })
