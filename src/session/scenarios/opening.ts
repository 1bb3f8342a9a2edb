// The one step id that the scenario schema and the lessons share.

/** The id of a lesson's first step, before anything happens. A scenario may use it in place of a milestone's id. */
export const OPENING = 'opening'
