// Looks up whether a Service receives no requests because its clients are down.

import { useView } from '../../store/view.ts'

/** @param name `namespace/name` */
export const useAreClientsDown = (name: string): boolean =>
  useView(({ servicesWithoutClients }) => servicesWithoutClients.includes(name))
