// The detail views that the Application view can show in a lesson instead of its full grid of workloads and
// nodes.

/**
 * `row` is a single-row grid. The others expand one part of the diagram:
 * - `pod`, `files`, `gauges`: a Pod's network, files or resource usage
 * - `load`: an autoscaler's load
 * - `lists`: each node's endpoint list
 * - `terminals`: two terminals
 * - `scores`: the scheduler's scores
 * - `programs`: a node's programs
 * - `disks`: etcd's disks
 * - `routes`: Gateway API objects
 * - `releases`: Helm releases
 * - `security`: the privileges of Pods
 */
export const DETAIL_VIEWS = [
  'row',
  'pod',
  'files',
  'gauges',
  'load',
  'lists',
  'terminals',
  'scores',
  'programs',
  'disks',
  'routes',
  'releases',
  'security',
] as const

export type DetailView = (typeof DETAIL_VIEWS)[number]
