// Remembers which of the application's files came back from storage with placeholders instead of their secrets. The
// text alone can't tell, because a placeholder may be `{}`, or in base64.

import { create } from 'zustand'
import { useUserFiles } from '../../store/user-files.ts'

export const useRedactedPaths = create<{ readonly paths: readonly string[] }>(() => ({ paths: [] }))

// An edit keeps the cluster, and a change of nodes keeps the files. Only another application replaces both.
useUserFiles.subscribe(({ application }, { application: previous }) => {
  if (application?.files !== previous?.files && application?.scenario !== previous?.scenario)
    useRedactedPaths.setState({ paths: [] })
})
