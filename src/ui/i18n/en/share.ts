// Sharing and exporting the session.

export const share = {
  title: 'Share and export',
  link: 'Link to this session',
  linkHint:
    'It opens at this step, in the same cluster and with what you did. A scenario file of your own goes along.',
  stepHint: 'It opens the lesson at this step, without the experiments that you made on the way.',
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
  },
  download: 'Download',
  preparing: 'Preparing…',
  scenarioFile: 'Open a scenario file',
  scenarioHint: 'A YAML file with a topology, chapters and texts. It replaces the session on this page.',
  open: 'Open file…',
  opened: (name: string) => `${name} is open.`,
  tooLarge: (name: string, mib: number) => `${name} is larger than ${mib} MiB; a scenario is smaller.`,
  failed: (reason: string) => `That didn’t work: ${reason}`,
}
