// Services and those who use them: lanes to the Pods, the street with its visitors, and the floor that counts them.

import type { Layout } from '../layout/scene.ts'
import { RequestCharts } from './floor.tsx'
import { Lanes } from './lanes.tsx'
import { Lists } from './lists.tsx'
import { TrafficLaneLayer } from './street-layer.tsx'

export const ServiceRequestLayer = ({ layout }: { readonly layout: Layout }) => (
  <>
    {layout.lists === null ? null : <Lists layout={layout} lists={layout.lists} />}
    <Lanes layout={layout} />
    <RequestCharts layout={layout} />
    <TrafficLaneLayer layout={layout} />
  </>
)
