// Messages for the Traffic panel, which counts requests to the API server.

export const traffic = {
  table: 'Requests and events by client',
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
    lists: 'initial read of a full collection',
    gets: 'read one object',
    writes: 'create, update, patch, delete',
    watches: 'opened a long-lived event stream',
    events: 'pushed over an open watch',
    failures: 'error responses',
  },
  watchSavings: (events: number, watches: number, lists: number) =>
    `After ${lists} initial lists, ${watches} watches delivered ${events} changes. With polling, clients would repeat their requests even when nothing had changed.`,
  noRequests: 'kube-apiserver hasn’t received any requests yet.',
}
