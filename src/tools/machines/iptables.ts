// `iptables` and `iptables-save` print the chains of a machine, in the formats of iptables 1.8. They change nothing.

import { readOptions } from '../../linux/shell/options.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import { answerOf, HERE } from '../shared/ask-machine.ts'
import type { Rule, Table } from './iptables-rules.ts'
import { iptablesOf } from './iptables-rules.ts'

function savedRule({ chain, source, destination, protocol, matches, target, options }: Rule): string {
  const words = [
    `-A ${chain}`,
    source && (source.startsWith('!') ? `! -s ${source.slice(1)}` : `-s ${source}`),
    destination && `-d ${destination}`,
    protocol && `-p ${protocol}`,
    ...matches.map(({ saved }) => saved),
    `-j ${target}`,
    options?.saved,
  ]
  return `${words.filter((word) => word !== undefined).join(' ')}\n`
}

const savedTable = (name: string, { builtIn, chains, rules }: Table): string =>
  [
    `*${name}\n`,
    ...builtIn.map((chain) => `:${chain} ACCEPT [0:0]\n`),
    ...chains.map((chain) => `:${chain} - [0:0]\n`),
    ...rules.map(savedRule),
    'COMMIT\n',
  ].join('')

/** `iptables -S`: the commands that would make these chains. */
const commandsText = ({ builtIn, rules }: Table, chains: readonly string[]): string =>
  [
    ...chains.map((chain) => (builtIn.includes(chain) ? `-P ${chain} ACCEPT\n` : `-N ${chain}\n`)),
    ...rules.filter(({ chain }) => chains.includes(chain)).map(savedRule),
  ].join('')

interface Listing {
  readonly isNumeric: boolean
  readonly hasLineNumbers: boolean
}

function listedRule({ source, destination, protocol, matches, target, options }: Rule, all: string): string {
  const range = (text = all): string =>
    (text.startsWith('!') ? text : ` ${text}`).replace(/\/32$/, '').padEnd(21)
  const words = [...matches, ...(options === undefined ? [] : [options])].map(({ listed }) => ` ${listed}`)
  return `${target.padEnd(9)}  ${(protocol ?? 'all').padEnd(5)}-- ${range(source)}${range(destination)}${words.join('')}\n`
}

/** `iptables -L` for one chain. */
function chainText({ builtIn, rules }: Table, chain: string, { isNumeric, hasLineNumbers }: Listing): string {
  const references = rules.filter(({ target }) => target === chain).length
  const number = (text: string): string => (hasLineNumbers ? text.padEnd(5) : '')
  return [
    `Chain ${chain} (${builtIn.includes(chain) ? 'policy ACCEPT' : `${references} references`})\n`,
    `${number('num')}target     prot opt source               destination         \n`,
    ...rules
      .filter((rule) => rule.chain === chain)
      .map((rule, index) => number(`${index + 1}`) + listedRule(rule, isNumeric ? '0.0.0.0/0' : 'anywhere')),
  ].join('')
}

const LONG_OPTIONS = { table: 't', list: 'L', 'list-rules': 'S', numeric: 'n', 'line-numbers': 'l' }

export const iptables: LongProgram = function* ({ name, args, streams }) {
  const options = readOptions(args, 't:LSnvxwc', LONG_OPTIONS, 'l')
  const isSaved = name === 'iptables-save'
  // A rule that somebody else adds changes nothing: requests go by the rules of kube-proxy alone.
  if (!isSaved && !args.some((word) => /^-[a-z]*[LS]|^--list/.test(word))) return 0
  const { rules } = yield* answerOf(HERE, { method: 'Rules' })
  const fail = function* (text: string, exitCode: number) {
    yield* streams.stderr.write(`${name}: ${text}\n`)
    return exitCode
  }
  if (rules.some(({ scheduler }) => scheduler !== 'random'))
    return yield* fail('kube-proxy works with IPVS in this cluster: "ipvsadm -Ln" lists its rules', 1)
  const tables = iptablesOf(rules)
  const asked = options.get('t')
  const table = tables.get(asked ?? 'filter')
  if (table === undefined) return yield* fail(`table '${asked}' does not exist`, 3)
  if (isSaved) {
    const shown = [...tables].filter(([one, own]) =>
      asked === undefined ? own.rules.length > 0 : one === asked,
    )
    yield* streams.stdout.write(shown.map(([one, own]) => savedTable(one, own)).join(''))
    return 0
  }
  const all = [...table.builtIn, ...table.chains]
  const [chain] = options.rest
  if (chain !== undefined && !all.includes(chain))
    return yield* fail('No chain/target/match by that name.', 1)
  const chains = chain === undefined ? all : [chain]
  const listing = { isNumeric: options.has('n'), hasLineNumbers: options.has('l') }
  yield* streams.stdout.write(
    options.has('S')
      ? commandsText(table, chains)
      : chains.map((one) => chainText(table, one, listing)).join('\n'),
  )
  return 0
}
