// The column of an incident, and the views that replace the map: the shop scene, and at the end the story.

import { IncidentColumn } from './incident-column.tsx'
import { IncidentResult } from './incident-result.tsx'
import { IncidentStory } from './incident-story.tsx'
import { ShopScene } from './shop-scene.tsx'
import { useIsStoryShown } from './story-place.ts'

export const IncidentPanel = () => (useIsStoryShown() ? <IncidentResult /> : <IncidentColumn />)

export const IncidentScene = () => (useIsStoryShown() ? <IncidentStory /> : <ShopScene />)
