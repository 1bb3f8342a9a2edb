// Draws the traffic of Services: the lanes to the Pods, the traffic lane with its clients, and the request chart.

import type { Layout } from '../layout/scene.ts'
import { Lanes } from './lanes.tsx'
import { Lists } from './lists.tsx'
import { RequestCharts } from './request-chart.tsx'
import { TrafficLaneLayer } from './traffic-lane-layer.tsx'

export const ServiceRequestLayer = ({ layout }: { readonly layout: Layout }) => (
  <>
    {layout.lists === null ? null : <Lists layout={layout} lists={layout.lists} />}
    <Lanes layout={layout} />
    <RequestCharts layout={layout} />
    <TrafficLaneLayer layout={layout} />
  </>
)
