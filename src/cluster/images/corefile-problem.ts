// Why CoreDNS doesn't start with its Corefile: a directive that names no plugin, or a server that forwards to itself. Leaves out other
// mistakes inside of a plugin.

/** Of CoreDNS 1.13. */
const PLUGINS: ReadonlySet<string> = new Set(
  `root metadata geoip cancel tls quic grpc_server https https3 timeouts multisocket reload nsid bufsize bind debug trace ready
  health pprof prometheus errors log dnstap local dns64 any chaos loadbalance tsig cache rewrite header dnssec autopath minimal
  template transfer hosts route53 azure clouddns k8s_external kubernetes file auto secondary etcd loop forward grpc erratic whoami
  on sign view acl nomad import`.split(/\s+/),
)

const TO_ITSELF = /^\s*forward\s+\.\s+(?:127(?:\.\d+){3}(?::53)?|::1)\s/m
/** The port and the query are random in a real one. */
const LOOP =
  '[FATAL] plugin/loop: Loop (127.0.0.1:41872 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 5162094738.8305917264."'

/** The line with which CoreDNS ends. Null: it starts. */
export function corefileProblem(path: string, text: string): string | null {
  let depth = 0
  for (const [at, line] of text.split('\n').entries()) {
    const [first = '', ...rest] = line
      .replace(/(?:^|\s)#.*/, '')
      .trim()
      .split(/\s+/)
    if (depth === 1 && first !== '' && first !== '}' && !PLUGINS.has(first))
      return `${path}:${at + 1} - Error during parsing: Unknown directive '${first}'`
    if ((rest.at(-1) ?? first) === '{') depth++
    else if (first === '}') depth--
  }
  return /^\s*loop\b/m.test(text) && TO_ITSELF.test(text) ? LOOP : null
}
