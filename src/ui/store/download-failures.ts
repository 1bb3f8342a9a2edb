// Remembers which errors a failed download has caused. It imports nothing, because the single file's loader uses it.

const downloadFailures = new WeakSet<Error>()

/** The error's own message differs between browsers, and helps nobody. */
export const markDownloadFailure = (error: Error): void => void downloadFailures.add(error)

export const isDownloadFailure = (error: unknown): boolean =>
  error instanceof Error && downloadFailures.has(error)
