// Texts of incidents, in English.
export const incident = {
  title: 'Something is broken',
  place: ({ level, number }: { readonly level: number; readonly number: number }) =>
    `Level ${level}, night ${number}`,
  find: 'Something is broken. Find it',
  inNamespace: (name: string) => `The shop is in the namespace \`${name}\`, so add \`-n ${name}\`.`,
  evening: 'It’s evening, and the shop is open',
  eveningAbout:
    'People come and buy. Sooner or later something will break, as it does at work. You see what visitors see, and you have a terminal.',
  hoursPass: 'The first hours pass quickly…',
  leave: (some: number, of: number) =>
    some === of
      ? 'All visitors leave with nothing'
      : `${some} in ${of} ${some === 1 ? 'leaves' : 'leave'} with nothing`,
  allServed: 'All visitors are served',
  lostSoFar: (lost: number) => `${lost} lost so far`,
  fails: (some: number, of: number, service: string) =>
    some === of
      ? `All requests to ${service} fail`
      : `${some} in ${of} requests to ${service} ${some === 1 ? 'fails' : 'fail'}`,
  works: (service: string) => `Requests to ${service} are answered`,
  machines: 'Machines',
  pods: 'Pods',
  controlPlane: 'Control plane',
  ready: (ready: number, all: number) => `${ready} of ${all} Ready`,
  allRunning: 'all Running',
  noPods: 'none',
  notRunning: (count: number) => `${count} not Running`,
  answers: 'answers',
  silent: 'doesn’t answer',
  overWhen: 'It’s over when all visitors have been served for a minute. Any way there counts.',
  servedFor: 'All visitors served for',
  ofMinute: (seconds: number) => `${seconds} of 60 s`,
  skip: 'Skip the minute',
  hint: 'A hint',
  anotherHint: 'Another hint',
  lookAt: 'Look at this:',
  giveUp: 'Show me what it was',
  browserError: {
    refused: 'refused to connect',
    late: 'took too long to respond',
    notPrivate: (code: string) => `Your connection isn’t private: ${code}`,
    error: (code: string) => `HTTP ERROR ${code}`,
  },
  hideScene: 'Hide the street',
  showScene: 'Show the street',
  was: 'What it was',
  whatWhen: 'What happened when',
  breaks: 'something breaks',
  alsoBreaks: 'something else breaks',
  alarm: 'the alarm',
  seen: 'you saw the clue',
  fixed: 'no more losses',
  clueHere: 'The clue was here.',
  clueThere: 'This would have shown it:',
  fixedIn: (time: string) => `Fixed in ${time}`,
  notFixed: 'Not fixed yet',
  sinceAlarm: (time: string) => `${time} since the alarm`,
  cost: (lost: number) => `${lost} visitors left with nothing.`,
  servedAgain: 'All visitors are served again.',
  harm: {
    gone: (kind: string, name: string) => `But the ${kind} \`${name}\` is gone, and it wasn’t yours.`,
    emptied: (_kind: string, name: string) => `But all that was stored in \`${name}\` is gone.`,
    stopped: (kind: string, name: string) => `But the ${kind} \`${name}\` stands still.`,
  },
  shortWay: 'A short way',
  next: 'The next night',
  level: (level: number) => (level === 4 ? 'Level 4: two things at once' : `Level ${level}`),
  levelOpen: (level: number) => `Level ${level} is open${level === 4 ? ': two things at once' : ''}.`,
  towards: (quick: number, enough: number, next: number) =>
    `Level ${next} opens when you have fixed ${enough} nights, each within five minutes. So far: ${quick}.`,
  backToTerminal: 'Back to the terminal',
}
