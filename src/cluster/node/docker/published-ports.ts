// The rules that Docker leaves in its machine's kernel: a request for a published port reaches the container behind it.
import { addressOfMachine, DOCKER_HOST } from '../../api/machine-names.ts'
import type { VirtualServer } from '../proxy/rules.ts'
import type { DockerdDisk } from './dockerd.ts'

export function publishedPorts({ containers }: DockerdDisk): readonly VirtualServer[] {
  return [...containers.values()].flatMap(({ name, config, state, address }) =>
    state !== 'running'
      ? []
      : config.ports.map(({ hostPort, containerPort, protocol }): VirtualServer => {
          const pod = `${DOCKER_HOST}/${name}`
          return {
            ...{ name: pod, kind: 'NodePort', address: addressOfMachine(DOCKER_HOST), port: hostPort },
            ...{ protocol: protocol === 'udp' ? 'UDP' : 'TCP', scheduler: 'rr', affinitySeconds: null },
            realServers: [{ address, port: containerPort, node: DOCKER_HOST, pod }],
          }
        }),
  )
}
