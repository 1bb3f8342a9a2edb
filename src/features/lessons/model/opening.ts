/** A lesson's first beat, where a milestone would be named: before anything happens. */
export const OPENING = 'opening'
