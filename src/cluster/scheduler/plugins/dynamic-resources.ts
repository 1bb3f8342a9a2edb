// The part of plugins/dynamicresources that every Pod meets: its PostFilter, which would give up a claim to make a Pod
// fit, says that there is none. Left out: claims of devices and all that comes with them.
import type { Plugin } from '../framework/plugin.ts'
import type { Status } from '../framework/status.ts'
import { unschedulable } from '../framework/status.ts'

const NO_CLAIMS: Status = Object.freeze(unschedulable('no new claims to deallocate'))
/** Upstream's plugin misses the state of its own PreFilter then, and users see that error at the end of the message. */
const NO_STATE: Status = Object.freeze({ code: 'Error', reasons: ['not found'] })

export const dynamicResources: Plugin = {
  name: 'DynamicResources',
  postFilter: ({ isPrepared }) => ({ status: isPrepared ? NO_CLAIMS : NO_STATE }),
}
