// Marks a kubelet's probes among the requests of the Pod network.

/** Their `stream`. They are routine like a stream's requests, but no user has sent them. */
export const PROBE_STREAM = -1
