// Types and helpers for the text of a step in the Packet view.

import type { Hop, PacketTraversal } from '../../../../cluster/network/datapath/hops.ts'
import type { Packet } from '../../../../linux/network/packet.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { AddressOwner, PacketStep } from '../../../protocol/packet-view.ts'
import type { RequestOutcome } from '../request-outcome.ts'

export type StepText = Pick<PacketStep, 'title' | 'body'>
export type HopOf<Kind extends Hop['kind']> = Hop & { readonly kind: Kind }

export interface HopContext {
  readonly traversal: PacketTraversal
  /** The packet as it arrived at the hop. */
  readonly before: Packet
  readonly owners: ReadonlyMap<string, AddressOwner>
  /** Present if the request ends at the hop. */
  readonly outcome: RequestOutcome | undefined
}

export const stepText = (
  title: string,
  chineseTitle: string,
  body: string,
  chineseBody: string,
): StepText => ({
  title: text(title, chineseTitle),
  body: text(body, chineseBody),
})

/** The name of an address's owner, or else the address. */
export const ownerNameOf = (address: string, { owners }: HopContext): string =>
  owners.get(address)?.name ?? address
