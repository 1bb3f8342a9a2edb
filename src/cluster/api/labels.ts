// Labels that several components must agree on.

/** The label by which an EndpointSlice names its Service. */
export const SERVICE_NAME_LABEL = 'kubernetes.io/service-name'

/** The label by which an EndpointSlice names the controller that keeps it. */
export const SLICE_MANAGER_LABEL = 'endpointslice.kubernetes.io/managed-by'
export const SLICE_CONTROLLER = 'endpointslice-controller.k8s.io'

/** k3s marks its nodes with this label, and the value `k3s`. */
export const INSTANCE_TYPE_LABEL = 'node.kubernetes.io/instance-type'
