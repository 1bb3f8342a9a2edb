// Facts about add-ons that their manifests and charts share with the cluster that runs them.

/** A kind whose description has these words tells it to everybody who writes an object. */
export const HAS_NO_EFFECT = 'has no effect in this simulated cluster'

/** Bitnami's image of nginx reads further servers from here. */
export const SERVER_BLOCKS = '/opt/bitnami/nginx/conf/server_blocks'

/** An annotation: the type that the Service of NGINX Gateway Fabric takes once there is a Gateway. */
export const LATER_TYPE = 'gateway.nginx.org/service-type'
