// The parts of the Map that hold text. A message's label should not cover them.

import type { StageView } from '../../../session/protocol/views.ts'
import { rememberLast } from '../../store/remember-last.ts'
import type { Rect } from '../layout/geometry.ts'
import type { Layout } from '../layout/scene.ts'
import { placePods } from '../pods/pod-places.ts'

const HEAD = 34

export const namesOn = rememberLast(
  (layout: Layout, pods: StageView['pods'], nodes: StageView['nodes']): readonly Rect[] => [
    ...Object.values(layout.processes).filter(({ width }) => width > 0 && width < layout.width * 0.7),
    ...(layout.fleet === null ? Object.values(layout.nodes) : []).map((card) => ({ ...card, height: HEAD })),
    ...(layout.etcd === null ? [] : [{ ...layout.etcd, height: HEAD }]),
    layout.recordRow,
    { ...layout.line, width: 150 },
    ...(layout.band === null ? [] : [layout.band]),
    ...[...placePods(layout, pods, nodes).places.values()].map(({ rect }) => ({
      ...rect,
      height: Math.min(rect.height, 64),
    })),
  ],
)
