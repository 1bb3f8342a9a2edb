// The calls of the Packet view. A host loads this code only when the view is opened.

export { journeyOf } from './journey.ts'
export { recentRequests } from './recent-requests.ts'
