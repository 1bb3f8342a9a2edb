// The Packet view names a failure's cause. So in an exam, the key for the next view skips it.

import { useLayoutEffect } from 'react'
import { nextView, useShownView } from '../../../../ui/store/shown-view.ts'
import { isQuiet } from './quiet.ts'

export function useQuietViews(): void {
  const showsPacket = useShownView() === 'packet'
  useLayoutEffect(() => {
    if (isQuiet && showsPacket) nextView()
  }, [showsPacket])
}
