// Texts around the topics: the search, the links between lessons and exercises, and the static pages.

export const topics = {
  title: 'Topics',
  search: 'Search the course',
  searchFor: 'Search: Service, probe, PVC, or a question',
  results: 'Results',
  loading: 'Loading…',
  failed: 'The search couldn’t be loaded. Check the network, and load the page again.',
  nothing: (query: string) => `Nothing in the course matches “${query}”. Try a single term, such as Service.`,
  kinds: { topic: 'Topic', lesson: 'Lesson', step: 'Step', exercise: 'Exercise', incident: 'Find the fault' },
  also: (names: readonly string[]) => `Related words: ${names.join(', ')}`,
  lesson: (number: number) => `Lesson ${number}`,
  inLesson: (number: number, title: string) => `Lesson ${number}: ${title}`,
  seeIt: (number: number) => `See it happen in lesson ${number}`,
  toStep: 'Or go straight to the step that shows it',
  explainedIn: (topic: string, number: number) => `${topic}: explained in lesson ${number}`,
  practise: 'Practise it',
  docs: 'In the Kubernetes documentation',
  pages: {
    course: 'The whole course',
    title: 'Learn Kubernetes in a cluster that runs in your browser',
    about: (lessons: number, topics: number) =>
      `${lessons} short lessons and ${topics} topics. Each lesson plays in a simulated cluster that you can stop, rewind and break. Nothing to install.`,
    topicTitle: (name: string) => `${name}, explained`,
    play: 'Play this lesson',
    playStep: 'Open this step',
    open: 'Open the live cluster',
    answer: 'The answer',
    recap: 'In short',
    picture: (step: string) => `The cluster at the step “${step}”`,
    otherLanguage: '中文',
  },
}
