// Docker: on a machine of its own beside the cluster, and on old nodes, where kubelets asked it for containers.
export { dockershim } from './detour.ts'
export { dockerd } from './dockerd.ts'
