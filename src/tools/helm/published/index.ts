// The repositories of charts that can be reached here, by address. Their charts are small: the names, images, kinds and usual values of the
// real ones.
import { ARGO, INGRESS_NGINX, JETSTACK, NGINX_REGISTRY, NGINX_STABLE, PODINFO, TRAEFIK } from './add-ons.ts'
import { BITNAMI } from './bitnami.ts'
import { CONTROLLERS } from './controllers.ts'
import { GRAFANA, PROMETHEUS } from './monitoring.ts'
import type { PublishedChart } from './parts.ts'

const REPOSITORIES: Readonly<Record<string, readonly PublishedChart[]>> = {
  'argoproj.github.io/argo-helm': ARGO,
  'charts.bitnami.com/bitnami': BITNAMI,
  'charts.jetstack.io': JETSTACK,
  'ghcr.io/nginx/charts': NGINX_REGISTRY,
  'grafana.github.io/helm-charts': GRAFANA,
  'helm.nginx.com/stable': NGINX_STABLE,
  'helm.traefik.io/traefik': TRAEFIK,
  'kubernetes.github.io/ingress-nginx': INGRESS_NGINX,
  'prometheus-community.github.io/helm-charts': PROMETHEUS,
  'stefanprodan.github.io/podinfo': PODINFO,
  'traefik.github.io/charts': TRAEFIK,
  ...CONTROLLERS,
}

/** Undefined: the address can't be reached. */
export function chartsAt(url: string): readonly PublishedChart[] | undefined {
  const place = url.replace(/^https?:\/\//, '').replace(/\/+$/, '')
  return Object.hasOwn(REPOSITORIES, place) ? REPOSITORIES[place] : undefined
}
