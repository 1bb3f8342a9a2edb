// The drawing of a Pod's inside on the stage.

import type { podInside as english } from '../en/pod-inside.ts'
import type { Texts } from '../texts.ts'

export const podInside: Texts<typeof english> = {
  noAddress: '还没有地址',
  volume: '卷',
  notThere: '不在',
  holds: ' 占着地址',
}
