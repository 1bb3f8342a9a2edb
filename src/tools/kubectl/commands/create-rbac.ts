// `kubectl create role`, `clusterrole`, `rolebinding` and `clusterrolebinding`. Models the corresponding
// files in kubectl/pkg/cmd/create.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { failure } from '../../shared/failure.ts'
import { flag } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { parsePairs } from '../pairs.ts'
import { findType } from '../resource-types.ts'
import { createAndPrint, GENERATOR_FLAGS, nameFromCommandArgs } from './create-generated.ts'

const RBAC_GROUP = 'rbac.authorization.k8s.io'

function createRoleCommand(name: string, kind: string, summary: string): Command {
  const isClusterScoped = kind === 'ClusterRole'
  return {
    name,
    summary,
    usage: `kubectl create ${name} NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none] [options]`,
    flags: [
      flag('verb', 'slice'),
      flag('resource', 'slice'),
      flag('resource-name', 'list'),
      ...(isClusterScoped ? [flag('non-resource-url', 'slice'), flag('aggregation-rule', 'slice')] : []),
      ...GENERATOR_FLAGS,
    ],
    *run(invocation) {
      const object = {
        apiVersion: `${RBAC_GROUP}/v1`,
        kind,
        metadata: { name: nameFromCommandArgs(invocation) },
        ...(isClusterScoped && invocation.flags.has('aggregation-rule')
          ? buildAggregationRule(invocation)
          : { rules: yield* buildRules(invocation) }),
      }
      yield* createAndPrint(invocation, object)
    },
  }
}

function buildAggregationRule({ flags }: Invocation): JsonObject {
  if (['verb', 'resource', 'resource-name', 'non-resource-url'].some((name) => flags.has(name)))
    throw failure(
      'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
    )
  const { set } = parsePairs(flags.list('aggregation-rule'), 'aggregation-rule', { supportRemove: false })
  return { aggregationRule: { clusterRoleSelectors: [{ matchLabels: Object.fromEntries(set) }] } }
}

function* buildRules({ flags }: Invocation): Task<readonly JsonObject[]> {
  const listUnique = (flagName: string): string[] => [...new Set(flags.list(flagName))]
  const verbs = listUnique('verb')
  const resources = listUnique('resource')
  const urls = listUnique('non-resource-url')
  if (verbs.length === 0) throw failure('at least one verb must be specified')
  if (resources.length + urls.length === 0) throw failure('at least one resource must be specified')
  const resourcesByGroup = new Map<string, string[]>()
  for (const arg of resources) {
    const [type = '', subresource] = arg.split('/')
    // These exist only in rules, so discovery doesn't list them.
    const isUnlisted =
      type === '*' || (verbs.includes('impersonate') && (type === 'users' || type === 'groups'))
    const { group, resource } = isUnlisted ? { group: '', resource: type } : yield* findType(type)
    const resourceWithSubresource = subresource === undefined ? resource : `${resource}/${subresource}`
    resourcesByGroup.set(group, [...(resourcesByGroup.get(group) ?? []), resourceWithSubresource])
  }
  const resourceNames = flags.list('resource-name')
  const rules = [...resourcesByGroup.keys()].sort().map((group): JsonObject => {
    const rule = { apiGroups: [group], resources: resourcesByGroup.get(group) ?? [], verbs }
    return resourceNames.length === 0 ? rule : { ...rule, resourceNames: [...new Set(resourceNames)] }
  })
  return urls.length === 0 ? rules : [...rules, { nonResourceURLs: urls, verbs }]
}

export const SUBJECT_FLAGS = ['user', 'group', 'serviceaccount'].map((name) => flag(name, 'list'))

function createBindingCommand(name: string, kind: string, summary: string): Command {
  const isClusterScoped = kind === 'ClusterRoleBinding'
  const roleFlagsUsage = isClusterScoped ? '--clusterrole=NAME' : '--clusterrole=NAME|--role=NAME'
  return {
    name,
    summary,
    usage: `kubectl create ${name} NAME ${roleFlagsUsage} [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]`,
    flags: [
      flag('clusterrole'),
      ...(isClusterScoped ? [] : [flag('role')]),
      ...SUBJECT_FLAGS,
      ...GENERATOR_FLAGS,
    ],
    run(invocation) {
      const { flags } = invocation
      const [clusterRoleName, roleName] = [flags.text('clusterrole'), flags.text('role')]
      if (isClusterScoped && clusterRoleName === '') throw failure('clusterrole must be specified')
      if (!isClusterScoped && (clusterRoleName === '') === (roleName === ''))
        throw failure('exactly one of clusterrole or role must be specified')
      const object = {
        apiVersion: `${RBAC_GROUP}/v1`,
        kind,
        metadata: { name: nameFromCommandArgs(invocation) },
        roleRef: {
          apiGroup: RBAC_GROUP,
          kind: clusterRoleName === '' ? 'Role' : 'ClusterRole',
          name: clusterRoleName || roleName,
        },
        subjects: buildSubjects(invocation),
      }
      return createAndPrint(invocation, object, { errorPrefix: `failed to create ${name}:` })
    },
  }
}

export function buildSubjects({ flags }: Invocation): readonly Json[] {
  const toSubjects = (kind: string, names: readonly string[]): readonly Json[] =>
    names.map((name) => ({ apiGroup: RBAC_GROUP, kind, name }))
  const accounts = flags.list('serviceaccount').map((arg) => {
    const [namespace = '', name = '', extra] = arg.split(':')
    if (namespace === '' || name === '' || extra !== undefined)
      throw failure('serviceaccount must be <namespace>:<name>')
    return { kind: 'ServiceAccount', name, namespace }
  })
  return [...toSubjects('User', flags.list('user')), ...toSubjects('Group', flags.list('group')), ...accounts]
}

export const rbacCreateSubcommands: readonly Command[] = [
  createRoleCommand('clusterrole', 'ClusterRole', 'Create a cluster role'),
  createBindingCommand(
    'clusterrolebinding',
    'ClusterRoleBinding',
    'Create a cluster role binding for a particular cluster role',
  ),
  createRoleCommand('role', 'Role', 'Create a role with single rule'),
  createBindingCommand(
    'rolebinding',
    'RoleBinding',
    'Create a role binding for a particular role or cluster role',
  ),
]
