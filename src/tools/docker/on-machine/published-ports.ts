// Routes a request for a port of the machine to the container that has published the port with `podman run -p`.

import type { MachineView } from '../../../cluster/node/machine/machine-calls.ts'
import type { NetworkRequest } from '../../../linux/sockets/requests.ts'
import { RECORDS_PATH, recordsIn } from './store.ts'

export function toContainer({ address, files }: MachineView, asked: NetworkRequest): NetworkRequest {
  if (!['localhost', '127.0.0.1', '0.0.0.0', address].includes(asked.host)) return asked
  const entry = files.find(([path]) => path === RECORDS_PATH)?.[1]
  if (entry?.kind !== 'file') return asked
  for (const { address: host, ports } of recordsIn(entry.text).containers) {
    const port = ports.find((one) => one.host === asked.port)?.container
    if (port !== undefined) return { ...asked, host, port }
  }
  return asked
}
