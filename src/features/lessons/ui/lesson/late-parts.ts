// The parts of the column that come after a lesson's last step. They are loaded right after its first frame.

import { loadable } from '../../../../ui/design/loadable.tsx'

export const LessonEnd = loadable(async () => (await import('./lesson-end.tsx')).LessonEnd)
export const ChallengeCard = loadable(async () => (await import('./challenge-card.tsx')).ChallengeCard)
