// Texts about the size of the cluster and the recorded events.

export const scale = {
  attached: 'Live',
  behind: 'Behind the cluster',
  attachedHint: 'This cluster runs in `vitrine serve`. You see what anybody does there.',
  addNode: 'Add a node',
  addNodeHint: 'Another machine joins the cluster while it runs',
  another: 'New cluster…',
  anotherTitle: 'A new cluster',
  anotherHint: 'Starts empty. This cluster will be deleted.',
  size: 'Nodes',
  masters: 'Control plane nodes (masters)',
  members: 'etcd members',
  bears: (members: number, losses: number) =>
    losses === 0
      ? 'One member: if you lose it, you can’t read or change the cluster.'
      : `${members} members: you can lose ${losses} of them, and etcd keeps working.`,
  open: 'Create it',
  sizeOf: (nodes: number) => (nodes === 1 ? '1 node' : `${nodes} nodes`),
  dropped: (count: number, most: number) =>
    ` · ${count} older dropped, ${most} kept; going back recreates them`,
}
