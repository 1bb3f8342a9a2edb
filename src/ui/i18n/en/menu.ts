// The context menu of an item on the stage.

export const menu = {
  lookInside: 'Look inside',
  why: 'Why did this happen?',
  goToMoment: 'Go to this moment',
  actions: {
    stopKubelet: 'Stop the kubelet',
    takeNoPods: 'Block new Pods (cordon)',
    takePods: 'Allow new Pods (uncordon)',
    deletePod: 'Delete the Pod',
    sendRequests: 'Send requests',
    stopRequests: 'Stop the requests',
  },
  breakOtherwise: 'More ways to break it…',
  groups: {
    machine: 'Machine and programs',
    network: 'Network',
    storage: 'Memory and disk',
    containers: 'Containers and images',
    others: 'Other',
  },
  chooseFault: 'Set strength and duration…',
  connections: 'Its connections…',
  linkName: (from: string, to: string) => `${from} – ${to}`,
}
