// A rule of iptables as data, and the matches and targets that several writers use.

/** One match extension of a rule, in the words of `iptables -S` and of `iptables -L`. */
export interface Match {
  readonly saved: string
  readonly listed: string
}

export interface Rule {
  readonly chain: string
  /** A range of addresses; with `!` in front, all others. Absent: all. */
  readonly source?: string
  readonly destination?: string
  /** `! -o docker0`. `iptables -L` leaves it out. */
  readonly device?: string
  /** `tcp`. Absent: all. */
  readonly protocol?: string
  readonly matches: readonly Match[]
  readonly target: string
  readonly options?: Match
}

export interface Table {
  readonly builtIn: readonly string[]
  /** The other chains, by name. */
  readonly chains: readonly string[]
  readonly rules: readonly Rule[]
}

export const MARK = 'KUBE-MARK-MASQ'

export const match = (saved: string, listed: string): Match => ({ saved, listed })
export const comment = (text: string): Match => match(`-m comment --comment "${text}"`, `/* ${text} */`)
export const local = (side: 'src' | 'dst'): Match =>
  match(`-m addrtype --${side}-type LOCAL`, `ADDRTYPE match ${side}-type LOCAL`)
export const state = (states: string): Match => match(`-m conntrack --ctstate ${states}`, `ctstate ${states}`)
export const REJECTED = match('--reject-with icmp-port-unreachable', 'reject-with icmp-port-unreachable')

export const RANDOM_PORT = match('--random-fully', 'random-fully')
export const toPort = (protocol: string, port: number): Match =>
  match(`-m ${protocol} --dport ${port}`, `${protocol} dpt:${port}`)
export const toDestination = (place: string): Match => match(`--to-destination ${place}`, `to:${place}`)

/** The rules of one writer. */
export interface Chains {
  readonly nat: readonly Rule[]
  readonly filter: readonly Rule[]
}
