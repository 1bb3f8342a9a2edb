// Well-known servers whose programs are not modeled. They start with any configuration, so their logs and
// pages include a notice that they are stubs. Unknown images have the notice only in their logs.

import { stubNotice } from '../../linux/shell/unknown-program.ts'
import { findCatalogProfile, imageProfile } from './image-catalog.ts'
import { parseImage } from './image-reference.ts'
import { isOfficialName } from './registry.ts'
import type { LogLine } from './startup-logs.ts'
import { getStartupLog } from './startup-logs.ts'

const MODELED_IMAGES = ['nginx', 'httpd', 'redis', 'mysql', 'mariadb', 'postgres', 'traefik']
const SAMPLE_APPLICATIONS = ['gb-frontend', 'podinfo']

/** @param name the last part of an image's name */
export const isStubImage = (name: string): boolean =>
  (isOfficialName(name) || SAMPLE_APPLICATIONS.includes(name)) &&
  !MODELED_IMAGES.includes(name) &&
  imageProfile(name).role === 'server'

/** Kubernetes' own images and the network add-ons, whose work other parts of the simulation perform. */
const INFRASTRUCTURE_IMAGE = /k8s\.(?:gcr\.)?io\/|nginx|flannel|calico|cilium|metallb/

/** Returns the lines that an image's default program logs when it starts, or the notice that it is a stub. */
export function getDefaultLog(image: string): readonly LogLine[] {
  const { name } = parseImage(image)
  const log = getStartupLog(name)
  const isUnknown =
    log.length === 0 && findCatalogProfile(name) === undefined && !INFRASTRUCTURE_IMAGE.test(image)
  return isUnknown || isStubImage(name) ? [{ afterSeconds: 0, line: stubNotice(name) }] : log
}
