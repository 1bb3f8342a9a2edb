// The schema of a change of the network's modes, for scenarios and links.
import * as z from 'zod/mini'

export const networkModes = z.strictObject({
  podNetwork: z.optional(z.enum(['vxlan', 'host-gw'])),
  proxyMode: z.optional(z.enum(['iptables', 'ipvs'])),
})
