// The schema of a scenario's cluster: its machines, its network and its images.

import * as z from 'zod/mini'
import { within } from '../input/basic-schemas.ts'
import { ETCD_SIZES, LIMITS, MASTERS } from '../input/limits.ts'
import { machineOptions } from '../input/machine-options.ts'
import { imageOverrides } from './images-schema.ts'
import { list, name } from './scenario-values.ts'

export const topology = z.strictObject({
  controlPlanes: z._default(within(1, MASTERS.length), 1),
  etcd: z._default(z.literal(ETCD_SIZES), 3),
  stacked: z
    .optional(z.boolean())
    .check(z.describe('Members of etcd are on the machines of the control plane, and go down with them.')),
  nodes: z._default(within(1, LIMITS.nodes), 3),
  kubeadm: z
    .optional(z.boolean())
    .check(z.describe('kubeadm has installed the cluster, whose own parts have Pods in kube-system.')),
  proxyMode: z
    .optional(z.enum(['iptables', 'ipvs']))
    .check(z.describe('The mode of kube-proxy. Absent: iptables with `kubeadm`, else IPVS.')),
  podNetwork: z
    .optional(z.enum(['vxlan', 'host-gw']))
    .check(z.describe('The way of packets between nodes: wrapped, or by plain routes. Absent: vxlan.')),
  coreDns: z
    .optional(z.boolean())
    .check(z.describe('Pods of CoreDNS answer for names, not each node. Absent: true with `kubeadm`.')),
  watchesAllKinds: z.optional(z.boolean()).check(z.describe('Garbage of all kinds is collected.')),
  docker: z
    .optional(z.boolean())
    .check(z.describe('There is another machine beside the cluster, with Docker alone.')),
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
        'The nodes by which visitors from outside come in: a balancer sends them to each in turn, and leaves out those that do not answer. Absent: all nodes.',
      ),
    ),
  images: z.optional(imageOverrides),
  ...machineOptions.shape,
})
