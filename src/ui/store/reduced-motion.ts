// Reads the user's motion preference, for animations that CSS and framer-motion don't control.

export const prefersReducedMotion = (): boolean =>
  window.matchMedia('(prefers-reduced-motion: reduce)').matches
