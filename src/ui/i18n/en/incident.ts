// Messages for incidents.
export const incident = {
  title: 'Incident',
  levelAndNumber: ({ level, number }: { readonly level: number; readonly number: number }) =>
    `Level ${level}, incident ${number}`,
  find: 'Troubleshoot an incident',
  inNamespace: (name: string) => `The shop is in the namespace \`${name}\`, so add \`-n ${name}\`.`,
  evening: 'It’s evening, and the shop is open',
  eveningAbout:
    'You’re on call, and sooner or later something will break. You can see the site as visitors do and investigate in the terminal.',
  hoursPass: 'The first hours pass quickly…',
  failureRate: (failed: number, total: number) =>
    failed === total
      ? 'All requests fail'
      : `${failed} in ${total} requests ${failed === 1 ? 'fails' : 'fail'}`,
  allServed: 'All requests succeed',
  failedSoFar: (lost: number) => `${lost} failed so far`,
  fails: (failed: number, total: number, service: string) =>
    failed === total
      ? `All requests to ${service} fail`
      : `${failed} in ${total} requests to ${service} ${failed === 1 ? 'fails' : 'fail'}`,
  works: (service: string) => `Requests to ${service} succeed`,
  machines: 'Nodes',
  pods: 'Pods',
  controlPlane: 'Control plane',
  ready: (ready: number, total: number) => `${ready} of ${total} Ready`,
  allRunning: 'all Running',
  noPods: 'none',
  notRunning: (count: number) => `${count} not Running`,
  reachable: 'reachable',
  unreachable: 'unreachable',
  resolutionRule: 'The incident is resolved after one minute without a failed request. Any fix counts.',
  servedFor: 'No failed requests for',
  ofMinute: (seconds: number) => `${seconds} of 60 s`,
  skip: 'Skip the minute',
  hint: 'Hint',
  anotherHint: 'Another hint',
  lookAt: 'Look at this:',
  giveUp: 'Show the root cause',
  browserError: {
    refused: 'connection refused',
    late: 'connection timed out',
    notPrivate: (code: string) => `Your connection isn’t private: ${code}`,
    error: (code: string) => `HTTP ERROR ${code}`,
  },
  hideScene: 'Hide the street',
  showScene: 'Show the street',
  rootCause: 'Root cause',
  timeline: 'Incident timeline',
  breaks: 'fault begins',
  alsoBreaks: 'second fault',
  alarm: 'alert',
  seen: 'you saw the clue',
  fixed: 'recovered',
  clueSeen: 'The clue was here.',
  clueMissed: 'This command reveals the clue:',
  fixedIn: (time: string) => `Fixed in ${time}`,
  notFixed: 'Not fixed yet',
  sinceAlarm: (time: string) => `${time} since the alert`,
  failedRequests: (lost: number) => `${lost} requests failed.`,
  servedAgain: 'All requests succeed again.',
  impact: {
    gone: (kind: string, name: string) =>
      `But the ${kind} \`${name}\` was deleted, although it wasn’t yours.`,
    emptied: (_kind: string, name: string) => `But the data in \`${name}\` was lost.`,
    stopped: (kind: string, name: string) => `But the ${kind} \`${name}\` is no longer running.`,
  },
  suggestedFix: 'Suggested fix',
  next: 'Next incident',
  level: (level: number) => (level === 4 ? 'Level 4: two faults at once' : `Level ${level}`),
  levelUnlocked: (level: number) => `Level ${level} is unlocked${level === 4 ? ': two faults at once' : ''}.`,
  unlockProgress: (resolvedCount: number, requiredCount: number, next: number) =>
    `To unlock level ${next}, resolve ${requiredCount} incidents within five minutes each. So far: ${resolvedCount}.`,
  backToTerminal: 'Back to the terminal',
}
