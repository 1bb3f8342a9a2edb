// The column of a night, and what takes the place of the map: the street, and at the end the story.

import { useIsStoryShown } from './night.ts'
import { IncidentColumn } from './night-column.tsx'
import { IncidentResult } from './night-result.tsx'
import { IncidentStory } from './night-story.tsx'
import { ShopScene } from './street.tsx'

export const IncidentPanel = () => (useIsStoryShown() ? <IncidentResult /> : <IncidentColumn />)

export const IncidentScene = () => (useIsStoryShown() ? <IncidentStory /> : <ShopScene />)
