// Messages about the size of the cluster, the number of retained events, and a page that is attached to a
// cluster in `vitrine serve`.

export const scale = {
  attached: 'Live',
  behind: 'Behind the cluster',
  attachedHint: 'This cluster runs in `vitrine serve`. Changes from all clients appear here.',
  addNode: 'Add a node',
  addNodeHint: 'Join a new node to the running cluster',
  newCluster: 'New cluster…',
  newClusterTitle: 'New cluster',
  newClusterHint: 'The new cluster starts empty. The current one will be deleted.',
  size: 'Nodes',
  controlPlaneNodes: 'Control plane nodes',
  members: 'etcd members',
  faultTolerance: (members: number, losses: number) =>
    losses === 0
      ? 'One member: if it fails, you can’t read or change the cluster.'
      : `${members} members: etcd keeps quorum with ${losses} of them down.`,
  open: 'Create',
  sizeOf: (nodes: number) => (nodes === 1 ? '1 node' : `${nodes} nodes`),
  dropped: (count: number) => ` · ${count} older events dropped; rewind to see them`,
}
