// The sections in English that the first screen needs, and the small ones; late.ts has the rest.

import { app } from './app.ts'
import { architecture } from './architecture.ts'
import { column } from './column.ts'
import { course } from './course.ts'
import { design } from './design.ts'
import { events } from './events.ts'
import { faults } from './faults-panel.ts'
import { kubectl } from './kubectl.ts'
import { lesson } from './lesson.ts'
import { notes } from './notes.ts'
import { share } from './share.ts'
import { stage } from './stage.ts'
import { timeline } from './timeline.ts'
import { traffic } from './traffic.ts'
import { yaml } from './yaml.ts'

export const en = {
  app,
  architecture,
  course,
  design,
  events,
  faults,
  kubectl,
  notes,
  column,
  share,
  stage,
  lesson,
  timeline,
  traffic,
  yaml,
}
