// Messages about a node's disk usage, for lessons and the inspector.

export const disk = {
  title: (node: string) => `${node}’s disk`,
  usage: (used: string, total: string) => `${used} of ${total} in use`,
  image: 'image',
  unused: 'unused image',
  files: 'Pod files',
  system: 'system and other',
  limit: 'Above this threshold, the kubelet reclaims disk space.',
}
