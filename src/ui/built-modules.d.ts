// Modules that scripts/ makes of the scenarios and of kubectl's commands when the page is built.
declare module '*?summaries' {
  const lessons: readonly import('../features/lessons/ui/course/lesson-summary.ts').LessonSummary[]
  export default lessons
}

declare module '*?first-frames' {
  const frames: Readonly<
    Record<string, () => Promise<{ readonly default: import('../session/protocol/frame.ts').Frame }>>
  >
  export default frames
}

declare module '*?free-frame' {
  const frame: import('../session/protocol/frame.ts').Frame
  export default frame
}

declare module '*?names' {
  const names: readonly string[]
  export default names
}
