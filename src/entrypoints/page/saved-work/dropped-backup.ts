// A backup file that the user has dropped. It may be somebody else's, and its records would count as the user's own
// work, so the "Saved work" dialog asks before it restores them.

import { create } from 'zustand'

export const useDroppedBackup = create<{ readonly file: File | null }>(() => ({ file: null }))
