// Texts of the start page: the introduction, the list of lessons, and the line for teachers.

export const course = {
  headline: 'A whole Kubernetes cluster, in this page',
  about:
    'A cluster is many machines that run your containers together. Watch one work, stop it, break it, and see why things happen. Nothing to install.',
  invite: {
    begin: (title: string) => `Start: ${title}`,
    continue: (title: string) => `Continue: ${title}`,
    next: (title: string) => `Next: ${title}`,
    again: (title: string) => `Replay: ${title}`,
  },
  left: (minutes: number) => `${minutes} min left`,
  length: (minutes: number, beats: number) => `${minutes} minutes, in ${beats} small steps`,
  minutes: (minutes: number) => `${minutes} min`,
  done: '✓ done',
  works: 'How it works',
  breaks: 'When things go wrong',
  practice: {
    title: 'Try it yourself',
    night: 'Something is broken',
    nightAbout: 'Find it before all visitors have left',
    year: 'A year with a shop',
    yearNote: '40 exercises',
    exam: 'An exam',
    examNote: '30 min',
    lab: 'The lab, an empty cluster',
    labNote: 'free play',
    backToCluster: 'Back to your cluster',
    startAnew: 'A new cluster',
  },
  openPicture: (title: string) => `A preview of the lesson. Open it: ${title}`,
  readResults: 'Read students’ results',
  teachers: 'For teachers',
  lessonToShow: 'Lesson to show',
  present: 'Present',
  presentWithNotes: 'Present, with notes in a second window',
  embed: 'Embed',
  embedHint: 'Paste this into your page:',
  embedAllow: (origin: string) =>
    `If the frame stays empty, one of two sites forbids it: yours has to allow frames from ${origin} (frame-src), and that server must not send X-Frame-Options.`,
  playYourself: 'Try it yourself',
  findOut: 'Find out',
}
