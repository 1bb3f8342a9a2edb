// The column of a night, and what takes the place of the map: the street, and at the end the story.

import { useIsStoryShown } from './incident.ts'
import { IncidentColumn } from './incident-column.tsx'
import { IncidentResult } from './incident-result.tsx'
import { IncidentStory } from './incident-story.tsx'
import { ShopScene } from './shop-scene.tsx'

export const IncidentPanel = () => (useIsStoryShown() ? <IncidentResult /> : <IncidentColumn />)

export const IncidentScene = () => (useIsStoryShown() ? <IncidentStory /> : <ShopScene />)
