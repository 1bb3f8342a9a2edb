// The keys of the saved sessions. A key has the session's ID and a part that is unique to one page load, so two tabs
// never write to the same record. A page that restores a session moves it to a key of its own.

export const SESSION_PREFIX = 'vitrine.session '
export const SOURCES_PREFIX = 'vitrine.sources '

const createId = (): string => Math.random().toFixed(15).slice('0.'.length)

/** Returns the part of the key that stays the same when the session moves. */
export const getStem = (key: string): string => key.split(' ', 2).join(' ')

/** @param previousKey the key of the session that this one continues */
export const createSessionKey = (previousKey = SESSION_PREFIX + createId()): string =>
  `${getStem(previousKey)} ${createId()}`

export const getSourcesKey = (key: string): string => key.replace(SESSION_PREFIX, SOURCES_PREFIX)

/** The changes that delete a session. */
export const toDeletion = (key: string): readonly (readonly [string, undefined])[] => [
  [key, undefined],
  [getSourcesKey(key), undefined],
]
