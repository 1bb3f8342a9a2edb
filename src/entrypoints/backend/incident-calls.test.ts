// An incident (a troubleshooting exercise) is generated from a level and a number. Links that teachers have
// shared must produce the same incident in every later version, so don't change the expected values.
// In the fixtures, `loses` is how requests fail, `varies` maps a word to its possible replacements, and

import { expect, test } from 'vitest'
import { chooseIncident } from '../../features/practice/shared/choose-incident.ts'
import { SessionBackend } from './session-backend.ts'

const incidentCatalog = {
  items: [
    { path: 'a', level: 1, loses: 'refused' },
    { path: 'b', level: 1 },
    { path: 'c', level: 1, loses: 'timeout' },
    { path: 'd', level: 2, loses: 'error' },
  ],
  varies: { three: ['five', 'seven', 'nine'] },
}

const createFolder = (path: string) => ({
  'index.json': JSON.stringify({ incident: { varies: { red: ['green', 'blue', 'white'] } } }),
  'solution/1.sh': `${path} three red;`,
})

test.each([
  [1, 1, 'a seven red;'],
  [1, 2, 'b seven green;'],
  [1, 4, 'c nine green;'],
  [1, 5, 'a seven white;'],
  [1, 1000, 'c nine white;'],
  [2, 7, 'd three red;'],
  [4, 1, 'a seven red;c seven blue;'],
  [4, 9, 'd three white;c three red;'],
  [4, 4294967295, 'c nine red;d nine blue;'],
])('level %i, number %i gives "%s"', async (level, number, solution) => {
  const backend = new SessionBackend()
  const request = { order: incidentCatalog, level, number }
  const folders = chooseIncident(request).map(createFolder)
  await backend.prepare('makeIncident', [{ ...request, folders }])
  expect(backend.call('makeIncident', [{ ...request, folders }])['solution/1.sh']).toBe(solution)
})
