// Sharing and exporting the session.

export const share = {
  title: 'Share and export',
  link: 'Link to this session',
  linkHint:
    'It opens at this step, in the same cluster and with what you did. A scenario file of your own goes along.',
  stepHint: 'It opens the lesson at this step, without the experiments that you made on the way.',
  lessonLink: 'Link to this lesson',
  lessonHint: 'It opens the lesson at its start. The whole lesson is in the link.',
  lessonFile: 'Save only the lesson (YAML)',
  presents: 'Open as a presentation',
  making: 'Making the link…',
  copy: 'Copy link',
  copied: 'Copied',
  copyFailed: 'The browser didn’t allow copying. The link is selected: press Ctrl+C.',
  exports: 'Export',
  formats: {
    png: 'What is shown, as a picture (PNG)',
    svg: 'What is shown, as a drawing (SVG)',
    ndjson: 'Trace, one event a line (NDJSON)',
    'chrome-trace': 'Chrome trace (opens in Perfetto)',
    mermaid: 'Message sequence (Mermaid)',
    scenario: 'What was done, as a scenario (YAML)',
    history: 'This session, whatever its size (opens here again)',
  },
  download: 'Download',
  preparing: 'Preparing…',
  scenarioHint:
    'A link, a lesson, another scenario, or a saved session. It replaces the session on this page.',
  open: 'Open file…',
  opened: (name: string) => `${name} is open.`,
  tooLarge: (name: string, mib: number) =>
    `${name} is larger than ${mib} MiB, which is the most for such a file.`,
  failed: (reason: string) => `That didn’t work: ${reason}`,
}
