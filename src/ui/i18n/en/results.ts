// Results that students hand in, and that teachers read, in English.
export const results = {
  copy: 'Copy your result',
  name: 'Your name, if you like',
  copyNow: 'Copy',
  copied: 'Copied',
  holds: 'It holds the lines that you typed, and the hints and solutions that you opened, for your teacher.',
  paste: 'Now paste it where your teacher can read it.',
  handedIn: (by: string, says: string, begun: string, address: string) =>
    `${by === '' ? '' : `${by}: `}${says} Begun ${begun}.\n${address}\n`,
  solved: (title: string, time: string) => `${title}. Solved in ${time}.`,
  notSolved: (title: string, time: string) => `${title}. Not solved after ${time}.`,
  incident: (title: string, outcome: string, lost: number) => `${title}. ${outcome}, ${lost} visitors lost.`,
  exam: (title: string, points: number, minutes: number) =>
    `${title}. ${points} of 100 points in ${minutes} min.`,
  title: 'Results of your students',
  about:
    'Paste one result, or those of a whole class. This page plays each of them again, so the outcome is real. Names, hints, an exam’s minutes and copied progress are the student’s own word.',
  field: 'Results',
  none: 'There’s no result in this text. A result contains an address with a # in it.',
  incomplete: (count: number) =>
    `${count === 1 ? 'One address is' : `${count} addresses are`} cut off and can’t be played. Ask for the whole text.`,
  surplus: (count: number) =>
    `The table is full. Paste the last ${count === 1 ? 'result' : `${count} results`} separately.`,
  student: 'Student',
  task: 'Task',
  begun: 'Begun',
  outcome: 'Outcome',
  time: 'Time',
  lost: 'Visitors lost',
  lines: 'Commands',
  unnamed: 'No name',
  playing: 'Playing it again…',
  notPlayed: 'Can’t be played again',
  isSolved: 'Solved',
  isNotSolved: 'Not solved',
  help: (count: number) => (count === 1 ? 'with 1 hint' : `with ${count} hints`),
  atAPrice: 'at a price',
  sawSolution: 'saw the solution',
  sameAs: (name: string) => `exactly the same as ${name}’s`,
  madeBy: (name: string) => `made under the name ${name}`,
  pasted: (times: number) => `pasted ${times} times`,
  linkAbout: 'For your students: they start here, and can copy a result for you at the end.',
  linkIsLocal:
    'This link opens only on this computer. Students can paste it into the search of any Vitrine, such as the file from the foot of the start page.',
  copyLink: 'Copy link',
  points: (points: number) => `${points} of 100`,
  unplayable: (reason: string) => `This page can’t play it again: ${reason}`,
  replayMark: { different: 'replay differs', unknown: 'from an older version' },
  replayNote: {
    different:
      'This result played out differently here, probably because Vitrine or the task has changed. The outcome is that of this replay.',
    unknown:
      'This result is from an older Vitrine, so the student may have seen something else. The outcome is that of this replay.',
  },
  check: 'Check',
  noLines: 'Nothing was typed.',
  notOpened: (titles: string) => `Not opened: ${titles}`,
  seeFrom: (time: string) => `Open the cluster at ${time}`,
  seeEnd: 'Open the cluster at the end',
}
