// The informational commands: api-resources, api-versions, version, cluster-info and completion.

import type { KubeList, Service } from '../../../cluster/api/objects.ts'
import { DPKG_STATUS_PATH, findInstalledRelease } from '../../../cluster/api/packages.ts'
import { RELEASE } from '../../../cluster/api/release.ts'
import { api } from '../../../cluster/client/index.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { apiFailure, failure, notSimulated, usageError } from '../../shared/failure.ts'
import { asJsonObject, getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { alignTabs, TABLE_TABS } from '../../shared/print/tab-writer.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import type { Command } from '../command.ts'
import { currentServer } from '../kubeconfig.ts'
import { apiVersionOf } from '../objects.ts'
import type { ResourceType } from '../resource-types.ts'
import { discover, listServedVersions, withGroup } from '../resource-types.ts'
import { dump } from './cluster-dump.ts'

/**
 * Returns the version of a package on the current machine, or the default Kubernetes version (`RELEASE`) if
 * none is recorded.
 */
export function* getInstalledVersion(name: string): Task<string> {
  const entry = yield* step(({ files }) => files.find(DPKG_STATUS_PATH))
  return findInstalledRelease(entry?.kind === 'file' ? entry.text : undefined, name) ?? RELEASE
}

const KUSTOMIZE_VERSION = 'v5.7.1'

/**
 * Supports `source <(kubectl completion bash)`. The script is a no-op, because the terminal has built-in
 * completion.
 */
export const completion: Command = {
  name: 'completion',
  summary: 'Output shell completion code for the specified shell',
  usage: 'kubectl completion SHELL',
  flags: [],
  run({ args: [shell], command }) {
    if (shell === undefined) throw usageError(command, 'Shell not specified.')
    return print(`# ${shell}: the Tab key completes names at this terminal without a script.\n`)
  },
}

export const apiResources: Command = {
  name: 'api-resources',
  summary: 'Print the supported API resources on the server',
  usage: 'kubectl api-resources [options]',
  flags: [
    flag('namespaced', 'bool'),
    flag('output', 'text', 'o'),
    flag('no-headers', 'bool'),
    flag('api-group'),
    flag('verbs', 'slice'),
    flag('categories', 'slice'),
    flag('sort-by'),
  ],
  *run({ args, command, flags }) {
    if (args.length > 0) throw usageError(command, `unexpected arguments: [${args.join(' ')}]`)
    const output = flags.text('output')
    if (!['', 'wide', 'name'].includes(output)) throw notSimulated(`"${command} --output=${output}"`)
    const sortBy = flags.text('sort-by')
    if (!['', 'name', 'kind'].includes(sortBy)) throw failure('--sort-by accepts only name or kind')
    const includesAll = (list: readonly string[] = [], required: readonly string[]): boolean =>
      required.every((item) => list.includes(item))
    const unavailableGroupVersions: string[] = []
    const types = (yield* discover(unavailableGroupVersions))
      .filter((type) => !flags.has('namespaced') || type.namespaced === flags.bool('namespaced'))
      .filter((type) => !flags.has('api-group') || type.group === flags.text('api-group'))
      .filter(
        (type) =>
          includesAll(type.verbs, flags.list('verbs')) &&
          includesAll(type.categories, flags.list('categories')),
      )
    // The separator sorts before every other character, so `resource` only breaks ties.
    const sortKey = ({ group, kind, resource }: ResourceType): string => {
      if (sortBy === 'name') return resource
      return `${sortBy === 'kind' ? kind : group}\0${resource}`
    }
    const sorted = [...types].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    const wide = output === 'wide'
    const headers = [
      'NAME',
      'SHORTNAMES',
      'APIVERSION',
      'NAMESPACED',
      'KIND',
      ...(wide ? ['VERBS', 'CATEGORIES'] : []),
    ]
    const rows = sorted.map((type) => [
      type.resource,
      type.shortNames.join(','),
      apiVersionOf(type),
      String(type.namespaced),
      type.kind,
      ...(wide ? [(type.verbs ?? []).join(','), type.categories.join(',')] : []),
    ])
    const lines = [...(flags.bool('no-headers') ? [] : [headers]), ...rows]
    yield* print(
      output === 'name'
        ? sorted.map((type) => `${withGroup(type.resource, type.group)}\n`).join('')
        : alignTabs(lines.map((cells) => `${cells.join('\t')}\n`).join(''), TABLE_TABS),
    )
    const errors = unavailableGroupVersions
      .sort()
      .map((name) => `${name}: stale GroupVersion discovery: ${name}`)
    if (errors.length > 0)
      throw failure(`unable to retrieve the complete list of server APIs: ${errors.join(', ')}`)
  },
}

export const apiVersions: Command = {
  name: 'api-versions',
  summary: 'Print the supported API versions on the server, in the form of "group/version"',
  usage: 'kubectl api-versions',
  flags: [],
  *run({ args, command }) {
    if (args.length > 0) throw usageError(command, `unexpected arguments: [${args.join(' ')}]`)
    const versions = yield* listServedVersions()
    yield* print(
      versions
        .toSorted()
        .map((version) => `${version}\n`)
        .join(''),
    )
  },
}

export const version: Command = {
  name: 'version',
  summary: 'Print the client and server version information',
  usage: 'kubectl version [options]',
  flags: [flag('client', 'bool'), flag('output', 'text', 'o')],
  *run({ args, flags }) {
    if (args.length > 0) throw failure(`extra arguments: [${args.join(' ')}]`)
    const output = flags.text('output')
    if (!['', 'yaml', 'json'].includes(output)) throw failure("--output must be 'yaml' or 'json'")
    const release = yield* getInstalledVersion('kubectl')
    const client = {
      clientVersion: { major: '1', minor: release.split('.')[1] ?? '', gitVersion: release },
      kustomizeVersion: KUSTOMIZE_VERSION,
    }
    if (output === '') yield* print(`Client Version: ${release}\nKustomize Version: ${KUSTOMIZE_VERSION}\n`)
    const result = flags.bool('client')
      ? null
      : yield* api.raw({ method: 'GET', path: '/version', query: {}, headers: {} })
    if (result?.ok === true && output === '')
      yield* print(`Server Version: ${getString(asJsonObject(result.object), 'gitVersion')}\n`)
    if (output !== '') {
      const versionInfo = {
        ...client,
        ...(result?.ok === true ? { serverVersion: asJsonObject(result.object) } : {}),
      }
      const serialized = output === 'yaml' ? toYamlText(versionInfo) : JSON.stringify(versionInfo, null, 2)
      yield* print(`${serialized}\n`)
    }
    if (result?.ok === false) throw apiFailure(result.status)
  },
}

const SYSTEM_SERVICES_PATH = '/api/v1/namespaces/kube-system/services'

function formatServiceLine(server: string, { metadata, spec }: Service): string {
  const [port] = spec.ports ?? []
  // A proxy URL identifies the Service as `name`, `name:port` or `https:name:[port]`.
  const scheme = port?.name === 'https' || port?.port === 443 ? 'https:' : ''
  const portSuffix = port?.name === undefined && scheme === '' ? '' : `:${port?.name ?? ''}`
  const name = `${scheme}${metadata.name}${portSuffix}`
  return `${metadata.labels?.['kubernetes.io/name'] ?? metadata.name} is running at ${server}${SYSTEM_SERVICES_PATH}/${name}/proxy\n`
}

export const clusterInfo: Command = {
  name: 'cluster-info',
  summary: 'Display cluster information',
  usage: 'kubectl cluster-info [SUBCOMMAND]',
  flags: [],
  subcommands: [dump],
  *run({ args, command, configFiles }) {
    if (args.length > 0) throw usageError(command, `unknown command "${args.join(' ')}"`)
    const result = yield* api.raw({
      method: 'GET',
      path: SYSTEM_SERVICES_PATH,
      headers: {},
      query: { labelSelector: 'kubernetes.io/cluster-service=true' },
    })
    if (!result.ok) throw apiFailure(result.status)
    const server = yield* currentServer(configFiles)
    const services = (result.object as KubeList<Service>).items.map((service) =>
      formatServiceLine(server, service),
    )
    yield* print(
      `Kubernetes control plane is running at ${server}\n${services.join('')}\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n`,
    )
  },
}
