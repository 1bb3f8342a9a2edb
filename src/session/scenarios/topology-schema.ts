// The schema of a scenario's cluster: its machines, its network and its images.

import * as z from 'zod/mini'
import { intInRange } from '../input/basic-schemas.ts'
import { CONTROL_PLANE_SIZES, ETCD_SIZES, LIMITS } from '../input/limits.ts'
import { machineOptions, nodeCpus } from '../input/machine-options.ts'
import { imageOverrides } from './images-schema.ts'
import { list, name } from './scenario-values.ts'

export const topology = z.strictObject({
  controlPlanes: z._default(intInRange(1, CONTROL_PLANE_SIZES.length), 1),
  etcd: z._default(z.literal(ETCD_SIZES), 3),
  stacked: z
    .optional(z.boolean())
    .check(z.describe('Stacked etcd: members run on the control plane nodes and fail with them.')),
  nodes: z._default(intInRange(1, LIMITS.nodes), 3),
  kubeadm: z
    .optional(z.boolean())
    .check(z.describe('A kubeadm cluster, whose components run as Pods in kube-system.')),
  proxyMode: z
    .optional(z.enum(['iptables', 'ipvs']))
    .check(z.describe('The mode of kube-proxy. Default: iptables.')),
  podNetwork: z
    .optional(z.enum(['vxlan', 'host-gw']))
    .check(z.describe('How packets travel between nodes: encapsulated or routed directly. Default: vxlan.')),
  coreDns: z
    .optional(z.boolean())
    .check(z.describe('CoreDNS Pods resolve names, instead of each node. Default: true with `kubeadm`.')),
  watchesAllKinds: z.optional(z.boolean()).check(z.describe('Enables garbage collection for all kinds.')),
  docker: z.optional(z.boolean()).check(z.describe('Adds a Docker host outside the cluster.')),
  practice: z
    .optional(z.boolean())
    .check(
      z.describe(
        'The machines are those of practice platforms: the user is root on controlplane, nodes are node01, node02 and so on, and each has 1 CPU and 2 GB.',
      ),
    ),
  balancer: z
    .optional(list(name).check(z.minLength(1)))
    .check(
      z.describe(
        'The nodes that receive external traffic. A load balancer uses them in turn and skips unresponsive ones. Default: all nodes.',
      ),
    ),
  nodeCpus: nodeCpus.check(
    z.describe('The CPUs of the first node, the second and so on. Ignored if `nodeCpu` is set.'),
  ),
  images: z.optional(imageOverrides),
  ...machineOptions.shape,
})
