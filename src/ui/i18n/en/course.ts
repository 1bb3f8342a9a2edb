// Texts of the start page: the introduction, the list of lessons, and the line for teachers.

export const course = {
  headline: 'A whole Kubernetes cluster, in this page',
  about:
    'Create a Pod, the unit that runs your containers, and follow its 13 steps. Then switch off a node or an etcd member, and see where it gets stuck. Nothing to install.',
  button: { create: 'Create a Pod', creating: 'Creating…', pause: 'Pause', goOn: 'Continue' },
  experiments: 'Experiments',
  newToThis: 'New to this?',
  stepBack: '← Back',
  nextStep: 'Next step →',
  trySwitch: ' Now switch off its node, or two members of etcd.',
  startOver: 'Start over',
  idle: {
    well: {
      heading: 'This cluster is live',
      line: 'Each switch cuts a machine’s power. A click on a part or a message opens it.',
    },
    electing: { heading: 'etcd has lost its leader', line: 'The other members elect a new one.' },
    noMember: { heading: 'etcd has lost a member', line: 'Two of three are a majority, so it still stores.' },
    noMajority: {
      heading: 'etcd has no majority',
      line: 'Pods keep running. Create one, and see where it stops.',
    },
    noMaster: {
      heading: 'The master is off',
      line: 'Pods keep running. Create one, and see where it stops.',
    },
    noNode: {
      heading: 'A node is off',
      line: 'Its Pods no longer run. The control plane notices after 50 seconds.',
    },
    lost: { heading: 'The simulation has stopped', line: 'Load the page again.' },
  },
  invite: {
    begin: (title: string) => `Start: ${title}`,
    continue: (title: string) => `Continue: ${title}`,
    next: (title: string) => `Next: ${title}`,
    again: (title: string) => `Replay: ${title}`,
  },
  left: (minutes: number) => `${minutes} min left`,
  minutes: (minutes: number) => `${minutes} min`,
  done: '✓ done',
  asText: 'Read the course as text',
  practice: {
    title: 'Try it yourself',
    incident: 'Something is broken',
    incidentAbout: 'Find it before all visitors have left',
    year: 'A year with a shop',
    yearNote: '40 exercises',
    exam: 'An exam',
    examNote: '30 min',
    lab: 'The lab, an empty cluster',
    labNote: 'free play',
    ownFiles: 'Run your own YAML',
    ownFilesNote: 'drop it here',
    backToCluster: 'Back to your cluster',
    startOver: 'A new cluster',
  },
  makeLesson: 'Make your own lesson',
  readResults: 'Read students’ results',
  teachers: 'For teachers',
  lessonToShow: 'Lesson to show',
  present: 'Present',
  presentWithNotes: 'Present, with notes in a second window',
  embed: 'Embed',
  embedHint: 'Paste this into your page:',
  embedNeedsServer:
    'A site can’t embed a file on your disk. Put this file on a web server, and open it there.',
  embedAllow: (origin: string) =>
    `If the frame stays empty, one of two sites forbids it: yours has to allow frames from ${origin} (frame-src), and that server must not send X-Frame-Options.`,
}
