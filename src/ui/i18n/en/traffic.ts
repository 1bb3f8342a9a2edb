// Texts of the traffic panel, which counts the requests to the apiserver.

export const traffic = {
  table: 'Requests and events of each client',
  client: 'client',
  columns: {
    lists: 'lists',
    gets: 'gets',
    writes: 'writes',
    watches: 'watches',
    events: 'events received',
    failures: 'failed',
  },
  hints: {
    lists: 'read a whole collection to start with',
    gets: 'read one object',
    writes: 'create, update, patch, delete',
    watches: 'opened one long response',
    events: 'sent along an open watch, without asking',
    failures: 'answers that reported a failure',
  },
  saves: (events: number, watches: number, lists: number) =>
    `List and watch: ${lists} lists to start with, then ${watches} open watches brought ${events} changes by themselves. With polling, every client would keep asking, mostly to hear that nothing changed.`,
  nothing: 'kube-apiserver hasn’t had any requests yet.',
}
