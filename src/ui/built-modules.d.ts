// Modules that scripts/ makes of the scenarios and of kubectl's commands when the page is built.
declare module '*?summaries' {
  const lessons: readonly import('./course/lesson-summary.ts').LessonSummary[]
  export default lessons
}

declare module '*?first-frames' {
  const frames: Readonly<
    Record<string, () => Promise<{ readonly default: import('../protocol/frame.ts').Frame }>>
  >
  export default frames
}

declare module '*?free-frame' {
  const frame: import('../protocol/frame.ts').Frame
  export default frame
}

declare module '*?names' {
  const names: readonly string[]
  export default names
}
