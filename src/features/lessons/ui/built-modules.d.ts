// Modules that scripts/build/ makes of the scenarios when the page is built.
declare module '*?summaries' {
  const lessons: readonly import('./course/lesson-summary.ts').LessonSummary[]
  export default lessons
}

declare module '*?first-frames' {
  const frames: Readonly<
    Record<string, () => Promise<{ readonly default: import('../../../session/protocol/frame.ts').Frame }>>
  >
  export default frames
}

declare module '*?free-frame' {
  const frame: import('../../../session/protocol/frame.ts').Frame
  export default frame
}
