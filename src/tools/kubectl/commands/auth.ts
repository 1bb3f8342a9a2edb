// `kubectl auth`, with its subcommands `can-i` and `whoami`. Models kubectl/pkg/cmd/auth.

import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print, printError } from '../../shared/effects.ts'
import { apiFailure, CommandFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getArray, getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { alignTabs, TABLE_TABS } from '../../shared/print/tab-writer.ts'
import type { Command, Invocation } from '../command.ts'
import { createPrinter, PRINT_FLAGS } from '../print/format.ts'
import type { ResourceType } from '../resource-types.ts'
import { findType } from '../resource-types.ts'
import { reconcile } from './auth-reconcile.ts'

const AUTHORIZATION_API_VERSION = 'authorization.k8s.io/v1'

export const auth: Command = {
  name: 'auth',
  summary: 'Inspect authorization',
  usage: 'kubectl auth SUBCOMMAND [options]',
  flags: [],
  subcommands: [
    {
      name: 'can-i',
      summary: 'Check whether an action is allowed',
      usage: 'kubectl auth can-i VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]',
      flags: [
        flag('all-namespaces', 'bool', 'A'),
        flag('quiet', 'bool', 'q'),
        flag('subresource'),
        flag('list', 'bool'),
        flag('no-headers', 'bool'),
      ],
      run: (invocation) =>
        invocation.flags.bool('list') ? runAccessList(invocation) : runAccessCheck(invocation),
    },
    reconcile,
    {
      name: 'whoami',
      summary: 'Experimental: Check self subject attributes',
      usage: 'kubectl auth whoami [options]',
      flags: PRINT_FLAGS,
      run: whoAmI,
    },
  ],
}

function* createReview(apiVersion: string, kind: string, spec: JsonObject): Task<JsonObject> {
  const response = yield* api.raw({
    method: 'POST',
    path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
    query: {},
    headers: { accept: 'application/json', 'content-type': 'application/json' },
    body: { apiVersion, kind, spec },
  })
  if (!response.ok) throw apiFailure(response.status)
  return asJsonObject(response.object)
}

const KNOWN_VERBS =
  'get list watch create update patch delete deletecollection use bind impersonate approve sign escalate attest * put post head options'.split(
    ' ',
  )

function* runAccessCheck({ args, flags, namespace: currentNamespace }: Invocation): Task<void> {
  const [verb = '', resourceArg = '', extraArg] = args
  if (resourceArg === '' || extraArg !== undefined)
    throw failure(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    )
  if (!KNOWN_VERBS.includes(verb)) yield* printError(`Warning: verb '${verb}' is not a known verb\n\n`)
  const spec = resourceArg.startsWith('/')
    ? { nonResourceAttributes: { path: resourceArg, verb } }
    : {
        resourceAttributes: yield* buildResourceAttributes(
          verb,
          resourceArg,
          flags.bool('all-namespaces') ? '' : currentNamespace,
          flags.text('subresource'),
        ),
      }
  const { status } = yield* createReview(AUTHORIZATION_API_VERSION, 'SelfSubjectAccessReview', spec)
  const isAllowed = getString(status, 'allowed') === 'true'
  const reason = getString(status, 'reason')
  if (!flags.bool('quiet')) yield* print(isAllowed ? 'yes\n' : `no${reason === '' ? '' : ` - ${reason}`}\n`)
  if (!isAllowed) throw new CommandFailure('')
}

function* buildResourceAttributes(
  verb: string,
  resourceArg: string,
  namespace: string,
  subresource: string,
): Task<JsonObject> {
  const [typeName = '', name = ''] = resourceArg.split('/')
  const resourceType = typeName === '*' ? undefined : yield* findTypeOrWarn(typeName)
  if (resourceType?.namespaced === false && namespace !== '') {
    const group = resourceType.group === '' ? '' : ` in group '${resourceType.group}'`
    yield* printError(`Warning: resource '${resourceType.resource}' is not namespace scoped${group}\n\n`)
  }
  const { group = '', resource = typeName } = resourceType ?? {}
  return { namespace, verb, group, resource, subresource, name }
}

function* findTypeOrWarn(name: string): Task<ResourceType | undefined> {
  try {
    return yield* findType(name)
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    const [resource, ...group] = name.split('.')
    const suffix = group.length === 0 ? '' : ` in group '${group.join('.')}'`
    // Users and groups can be impersonated, although discovery doesn't list them.
    if (!['users', 'groups'].includes(name))
      yield* printError(`Warning: the server doesn't have a resource type '${resource}'${suffix}\n\n`)
    return undefined
  }
}

function* runAccessList({ args, flags, namespace, lazy }: Invocation): Task<void> {
  if (args.length > 0) throw failure('list option must be specified with no arguments')
  const { status } = yield* createReview(AUTHORIZATION_API_VERSION, 'SelfSubjectRulesReview', { namespace })
  // `lazy` holds the parts of kubectl that are loaded on demand.
  const rows = lazy.formatRuleRows([
    ...getArray(status, 'resourceRules'),
    ...getArray(status, 'nonResourceRules'),
  ])
  const headers = flags.bool('no-headers') ? [] : ['Resources\tNon-Resource URLs\tResource Names\tVerbs']
  yield* print(alignTabs([...headers, ...rows].map((row) => `${row}\n`).join(''), TABLE_TABS))
}

function* whoAmI(invocation: Invocation): Task<void> {
  const printer = createPrinter(invocation)
  const review = yield* createReview('authentication.k8s.io/v1', 'SelfSubjectReview', {})
  if (printer !== null) return yield* print(printer(review))
  const { status } = review
  const groups = getArray(status, 'userInfo', 'groups').map(String).join(' ')
  const rows = [
    'ATTRIBUTE\tVALUE',
    `Username\t${getString(status, 'userInfo', 'username')}`,
    `Groups\t[${groups}]`,
  ]
  yield* print(alignTabs(rows.map((row) => `${row}\n`).join(''), TABLE_TABS))
}
