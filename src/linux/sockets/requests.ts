// Requests that programs send over the network, and their answers: from containers, nodes and computers outside the cluster.
// Works like a socket and a resolver, but for whole requests: one question, one answer.

/** A request as a program makes it: `curl`, `wget`, `nc`, or the client inside an application. */
export interface NetworkRequest {
  /** A host name or an address, as typed; without a port. */
  readonly host: string
  readonly port: number
  /** `tcp` and `udp` only test if a program listens. `icmp` is a ping, and has no port. */
  readonly protocol: 'http' | 'tcp' | 'udp' | 'icmp'
  /** For a ping: the id that all its echoes have, the number of this one, and the size of its payload. */
  readonly echo?: {
    readonly id: number
    readonly sequence: number
    readonly bytes: number
    readonly mayFragment: boolean
  }
  /** 64 when absent. */
  readonly ttl?: number
  /** True if the connection stays open after the answer. */
  readonly keepsAlive?: true
  /** The open connection to use, as an earlier answer has named it. Absent: a new one. */
  readonly localPort?: number
  /** For HTTP; `GET` when absent. */
  readonly method?: string
  /** For HTTP, with its query; `/` when absent. */
  readonly path?: string
  /** For HTTP; names in lower case. */
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  /**
   * The versions of TLS that the client speaks, such as 1.2; absent: it doesn't encrypt, or takes any. With `trusted`, certificates of
   * authorities in PEM, it checks the certificate of an ingress controller.
   */
  readonly tls?: { readonly from: number; readonly to: number; readonly trusted?: string }
  /** The authorities that the client trusts, PEM in base64. Absent: it trusts those that its computer knows, or doesn't encrypt. */
  readonly authorities?: string
  /** After so many seconds the program gives up. */
  readonly timeoutSeconds: number
}

/**
 * The request, sent to the address that its host name is known to have. The name stays in the `host` header, as in every
 * request.
 */
export const goingTo = (address: string, asked: NetworkRequest): NetworkRequest => ({
  ...asked,
  host: address,
  headers: { host: asked.host, ...asked.headers },
})

/** The reason for which a client refuses the certificate of a server. */
export type Distrust = 'self-signed' | 'unknown-authority' | 'expired' | 'not-yet-valid' | 'other-name'

/** The result of a request. `address` is the address that the name resolved to, without a port. */
export type NetworkAnswer =
  | {
      readonly kind: 'answered'
      /** The HTTP status; 0 for other protocols, where an open port is all that counts. */
      readonly status: number
      /** Names in lower case. */
      readonly headers: Readonly<Record<string, string>>
      readonly body: string
      readonly address: string
      /** The server speaks no common version of TLS, or none at all, so there is no answer but this alert. */
      readonly alert?: 'protocol version' | 'not TLS'
      /** The TTL with which the reply to a ping has arrived. */
      readonly ttl?: number
      /** The client's port, if the connection is still open. */
      readonly localPort?: number
    }
  /**
   * No program listens there, or the Service has no endpoints. With an `error`, a real program was there, and the connection failed in
   * another way; the words are those of Go's HTTP client.
   */
  | {
      readonly kind: 'refused'
      readonly address: string
      readonly error?: string
      readonly distrust?: Distrust
      /** The system's text for the error. Absent: `Connection refused`. */
      readonly errno?: string
      /** The address of the router at which the packet's TTL has run out. */
      readonly expiredAt?: string
    }
  /** No answer came in time. Without an address, not even DNS answered. */
  | { readonly kind: 'timed-out'; readonly address: string }
  /** The name has no address. */
  | { readonly kind: 'unknown-host' }

/** A question to DNS alone, as `nslookup` and `dig` ask it. */
export interface DnsQuestion {
  /** As typed; search paths apply unless it ends in a dot or `search` is false. */
  readonly name: string
  /** In upper case, such as `AAAA`. */
  readonly type: string
  /** True if the search paths of `/etc/resolv.conf` apply, as for `nslookup`; `dig` ignores them. */
  readonly search: boolean
  /** The address of the name server to ask. Absent: those of `/etc/resolv.conf`. */
  readonly server?: string
  readonly timeoutSeconds: number
}

export interface DnsRecord {
  /** The full name that it belongs to, without a dot at its end. */
  readonly name: string
  readonly type: 'A' | 'SRV' | 'CNAME' | 'PTR'
  /** An address, another name, or priority, weight, port and target. */
  readonly value: string
}

export type DnsAnswer =
  /** `server` is the address of the DNS server. No records: the name has only other types. */
  | { readonly kind: 'records'; readonly server: string; readonly records: readonly DnsRecord[] }
  /** NXDOMAIN: the last name that was tried. */
  | { readonly kind: 'no-such-name'; readonly server: string; readonly name: string }
  /** No name server has answered. `isRefused`: an ICMP error came at once. */
  | { readonly kind: 'timed-out'; readonly server: string; readonly isRefused?: true }
