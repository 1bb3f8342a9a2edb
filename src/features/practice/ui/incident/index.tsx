// The column of a night, and what takes the place of the map: the street, and at the end the story.

import { useIsTold } from './night.ts'
import { NightColumn } from './night-column.tsx'
import { NightResult } from './night-result.tsx'
import { NightStory } from './night-story.tsx'
import { Street } from './street.tsx'

export const Night = () => (useIsTold() ? <NightResult /> : <NightColumn />)

export const NightPicture = () => (useIsTold() ? <NightStory /> : <Street />)
