// The build stores the first frame of each scenario. `npm test -- --all` compares a sample of them.
import { expect, test } from 'vitest'
import firstFrames from '../../features/lessons/scenarios/index.ts?first-frames'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { SessionBackend } from './session-backend.ts'

test.each(sampleRows(Object.entries(firstFrames), 8))(
  'the prebuilt first frame of %s matches the first frame of the simulation',
  async (scenario, load) => {
    const backend = new SessionBackend()
    await backend.prepare('open', [{ scenario }])
    backend.call('open', [{ scenario }])
    const storedFrame = (await load()).default
    if (storedFrame.application !== undefined) backend.call('showGrid', [])
    expect(structuredClone(backend.frame())).toEqual(storedFrame)
  },
)
