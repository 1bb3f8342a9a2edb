// Texts of a lesson: its steps, its questions and its end.

export const lesson = {
  progress: 'Lesson progress',
  experiment: 'Experiment',
  experimentInvitation: 'Change one field and compare the results',
  yourGuess: 'your guess',
  youGuessed: (option: string) => `You guessed “${option}”.`,
  stepOf: (step: number, steps: number) => `${step} of ${steps}`,
  goTo: (step: number, title: string) => `${step}: ${title}`,
  trouble: (step: number, title: string) => `Step ${step}${title && `, “${title}”,`} didn’t go as planned.`,
  simulating: (step: number) => `Simulating step ${step}, which takes a while…`,
  begin: 'Start',
  goOn: 'Continue',
  finish: 'Finish',
  showEnd: 'Skip',
  space: 'Space',
  back: 'Back',
  playByItself: 'Autoplay',
  stopPlaying: 'Stop autoplay',
  clients: 'clients',
  more: 'More',
  guess: 'Your guess',
  skipQuestion: 'Skip the question',
  findOut: 'Now try it and find out',
  makeGuess: 'Make a guess first',
  changeGuess: 'Change my guess',
  reveal: 'Show the answer',
  right: 'you guessed it',
  wrong: 'your guess',
  answerIs: 'The answer:',
  theAnswer: 'the answer',
  done: 'Done',
  compares: 'scores the nodes',
  tryYourself: 'Your turn',
  tryIt: 'Try it',
  tryAgain: 'Try again',
  beginsAt: (step: number) => `The cluster is back at step ${step} of the lesson.`,
  hint: 'A hint',
  letPass: (time: string) => `Skip the remaining ${time}`,
  startAgain: 'Start again',
  oneMoreTask: 'One more challenge',
  worksToo: (line: string) => `You met this step’s goal. The lesson uses \`${line}\`.`,
  undone: 'Your other changes were undone.',
  takeCommand: 'Copy to terminal',
  rehearse: 'Rehearse this cluster',
  willItSurvive: 'Will it survive?',
  ownYaml: 'Now your own YAML',
  isSo: ': done',
  notYet: ': not yet',
  open: 'Challenge',
  openSince: (spent: string, within: string) => `Not yet: ${spent} of ${within} have passed in the cluster`,
  reached: 'Solved',
  reachedIn: (spent: string) => `Solved, in ${spent}`,
  late: (within: string) => `Too late: it took longer than ${within}`,
  broken: 'A condition that had to hold throughout was violated',
  hasIt: 'persisted',
  node: 'Node',
  filter: 'Filter',
  score: 'Score',
  fits: 'feasible',
  refusal: (reason: string) =>
    /Insufficient cpu/.test(reason)
      ? 'Insufficient cpu'
      : /Insufficient memory/.test(reason)
        ? 'Insufficient memory'
        : /untolerated taint/.test(reason)
          ? 'untolerated taint'
          : /Volume's node affinity/.test(reason)
            ? 'PV affinity conflict'
            : /affinity\/selector/.test(reason)
              ? 'selector mismatch'
              : reason,
  allScores: 'All filters and scores',
  recordOf: (key: string) => `Object: ${key}`,
  empty: 'not set',
}
