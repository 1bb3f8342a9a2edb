// Recorded cases that this shell answers in another way, by reason. A case that begins to pass has to leave the list.

export const KNOWN_FAILURES: Readonly<Record<string, readonly string[]>> = {
  'a second name of a file is a copy': ['files/ln-and-readlink'],
  "a signal doesn't reach a shell inside of another one's process from a job in the background": [
    'trap/wait-interrupted',
  ],
}
