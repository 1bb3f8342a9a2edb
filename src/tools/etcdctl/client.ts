// What all commands of `etcdctl` need: the members that the options name, and their answers.

import { hashText } from '../../cluster/api/formats/hash-text.ts'
import { addressOfMachine } from '../../cluster/api/machine-names.ts'
import type { EtcdOp, EtcdResponse, KeyValue } from '../../cluster/etcd/messages.ts'
import type { EtcdMember } from '../../cluster/node/machine/machine-calls.ts'
import type { Task } from '../../kernel/task.ts'
import type { Options } from '../../linux/shell/options.ts'
import { answerOf, HERE } from '../shared/ask-machine.ts'

export const LOCAL = '127.0.0.1:2379'

/** Ends the program with this message. */
export class Failure extends Error {}

export const members = function* (): Task<readonly EtcdMember[]> {
  return (yield* answerOf(HERE, { method: 'Members' })).members
}

interface Asked {
  readonly endpoint: string
  readonly member: EtcdMember | undefined
}

/** The members that `--endpoints` names; by itself the one on this machine. */
export function* askedMembers(options: Options): Task<readonly Asked[]> {
  const all = yield* members()
  if (options.has('C')) return all.map((member) => ({ endpoint: urlOf(member, 2379), member }))
  const endpoints = (options.get('E') ?? LOCAL).split(',')
  return endpoints.map((endpoint) => {
    const host = endpoint.replace(/^https?:\/\//, '').replace(/:\d+$/, '')
    const isLocal = host === '127.0.0.1' || host === 'localhost'
    const isAsked = ({ name, isHere }: EtcdMember): boolean =>
      isLocal ? isHere : name === host || addressOfMachine(name) === host
    return { endpoint, member: all.find(isAsked) }
  })
}

/** kubeadm gives members the addresses of their machines. */
export const urlOf = ({ id, name }: EtcdMember, port: number): string =>
  `https://${id === name ? name : addressOfMachine(name)}:${port}`

/** Null if no member has the address, or if the member doesn't answer in time. */
export function* answerFrom(member: EtcdMember | undefined, request: EtcdOp): Task<EtcdResponse | null> {
  if (member === undefined) return null
  return (yield* answerOf(HERE, { method: 'Etcd', member: member.id, request })).response
}

export function* ask(options: Options, request: EtcdOp): Task<EtcdResponse> {
  const [first] = yield* askedMembers(options)
  const response = yield* answerFrom(first?.member, request)
  if (response === null) throw new Failure('context deadline exceeded')
  if (response.error !== null) throw new Failure(response.error)
  return response
}

export const keysOf = ({ result }: EtcdResponse): readonly KeyValue[] =>
  result?.op === 'range' ? result.kvs : []

export const idOf = (name: string): string => hashText(name, 2)

export const written = (value: unknown): string => `${JSON.stringify(value)}\n`
