// The drawing of what containers and volumes hold.

export const contents = {
  title: 'Variables, files and volumes',
  via: { variable: 'variable', file: 'file', subPath: 'subPath' },
  /** When a container gets the value. */
  when: { variable: 'set at the start', file: 'kept up to date', subPath: 'mounted at the start' },
  setting: (via: string, name: string, value: string) => `${via} ${name}: ${value}`,
  stale: (kind: string, wanted: string) => `${kind} says ${wanted}`,
  nothing: 'nothing',
  empty: 'empty',
  noFiles: 'no new files',
  more: (count: number) => `+${count} more`,
  container: 'container',
  inContainer: (name: string) => `In the container ${name}`,
  inPod: (name: string) => `In the Pod’s emptyDir ${name}`,
  onNode: (node: string) => `On the disk of ${node}`,
  disk: 'disk',
  onlyOn: (node: string) => `only on ${node}`,
  noNode: 'no node',
  emptyDir: 'emptyDir',
}
