// The paths of objects in etcd: `/registry/` and the name of their resource. A few resources keep the names that they had in
// the first versions of Kubernetes.
export const STORAGE_PATHS: Readonly<Record<string, string>> = {
  nodes: 'minions',
  services: 'services/specs',
  endpoints: 'services/endpoints',
}
