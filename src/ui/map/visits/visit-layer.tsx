// Services and those who use them: lanes to the Pods, the street with its visitors, and the floor that counts them.

import type { Layout } from '../layout/scene.ts'
import { Floors } from './floor.tsx'
import { Lanes } from './lanes.tsx'
import { Lists } from './lists.tsx'
import { StreetLayer } from './street-layer.tsx'

export const VisitLayer = ({ layout }: { readonly layout: Layout }) => (
  <>
    {layout.lists === null ? null : <Lists layout={layout} lists={layout.lists} />}
    <Lanes layout={layout} />
    <Floors layout={layout} />
    <StreetLayer layout={layout} />
  </>
)
