// Infers from a command's output whether it changed the cluster.

/** Matches kubectl's confirmation of a change (`deployment.apps/web scaled`) or Helm's release status. */
const CHANGE_MESSAGE = /^[\w.-]+(?:\/\S+| "[^"]+") (?:[a-z]+ )*[a-z]+ed\b|^STATUS: deployed/
const NO_OP_MESSAGE = /\bunchanged|\bdry run\)|\(no change\)|\b(?:not|already|skipped) [a-z]+|\brolled out/
/**
 * Only the start of each chunk is scanned, because confirmations come first and other output can be very
 * long.
 */
const MAX_CHARACTERS = 4_000

export const confirmsChange = (stdout: string): boolean =>
  stdout
    .slice(0, MAX_CHARACTERS)
    .split('\n')
    .some((line) => CHANGE_MESSAGE.test(line) && !NO_OP_MESSAGE.test(line))
