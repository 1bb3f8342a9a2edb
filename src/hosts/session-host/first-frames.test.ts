// The build stores the first picture of each scenario. To make them takes long, so only `npm run sweep` compares them.
import { expect, test } from 'vitest'
import firstFrames from '../../features/lessons/scenarios/index.ts?first-frames'
import { SessionHost } from './session-host.ts'

test.each(Object.entries(firstFrames))(
  'the frame of %s that the page shows at once is the one that the simulation begins with',
  async (scenario, load) => {
    const host = new SessionHost()
    await host.prepare('open', [{ scenario }])
    host.call('open', [{ scenario }])
    expect(structuredClone(host.frame())).toEqual((await load()).default)
  },
)
