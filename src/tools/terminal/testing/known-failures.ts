// Recorded cases in which this shell gives another result, grouped by reason. Remove a case when it begins to pass.

export const KNOWN_FAILURES: Readonly<Record<string, readonly string[]>> = {
  'a second name of a file is a copy': ['files/ln-and-readlink'],
  "a signal doesn't reach a shell inside of another one's process from a job in the background": [
    'trap/wait-interrupted',
  ],
}
