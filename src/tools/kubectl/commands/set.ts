// kubectl set: changes the image, env, resources or service account of a Pod template, the selector of a Service, or the
// subjects of a binding. Models kubectl/pkg/cmd/set.

import { normalizeQuantity } from '../../../cluster/api/formats/quantity.ts'
import { CONTENT_MERGE_PATCH } from '../../../cluster/api/http.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { apiFailure, failure, visitAll } from '../../shared/failure.ts'
import { asJsonObject, getArray, getMap, getString } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, MUTATION_FLAGS, omitFlags, SELECTOR_FLAG } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { findObjects, patchResourceInfo, withTypeMeta } from '../objects.ts'
import { parseLabels, parsePairs, parseResourceList, splitPairs } from '../pairs.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import { createResultPrinter } from '../print/result.ts'
import { buildSubjects, SUBJECT_FLAGS } from './create-rbac.ts'
import type { PodSpecPatch } from './pod-spec-patch.ts'
import {
  listAllContainers,
  matchesContainerPattern,
  patchContainers,
  patchPodSpecs,
} from './pod-spec-patch.ts'
import { setEnv } from './set-env.ts'

const FLAGS = [
  ...FILENAME_FLAGS,
  ...MUTATION_FLAGS,
  ...PRINT_FLAGS,
  SELECTOR_FLAG,
  flag('all', 'bool'),
  flag('local', 'bool'),
]

export const set: Command = {
  name: 'set',
  summary: 'Set specific features on objects',
  usage: 'kubectl set SUBCOMMAND [options]',
  flags: [],
  subcommands: [
    {
      name: 'env',
      summary: 'Update environment variables on a pod template',
      usage: 'kubectl set env RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N [options]',
      flags: [
        ...omitFlags(FLAGS, 'record'),
        flag('env', 'list', 'e'),
        flag('containers', 'text', 'c'),
        flag('from'),
        flag('keys', 'slice'),
        flag('prefix'),
        flag('overwrite', 'bool'),
        flag('list', 'bool'),
      ],
      run: setEnv,
    },
    {
      name: 'image',
      summary: 'Update the image of a pod template',
      usage: 'kubectl set image (-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... [options]',
      flags: FLAGS,
      run: setImage,
    },
    {
      name: 'resources',
      summary: 'Update resource requests/limits on objects with pod templates',
      usage:
        'kubectl set resources (-f FILENAME | TYPE NAME) ([--limits=LIMITS & --requests=REQUESTS]) [options]',
      flags: [...FLAGS, flag('limits'), flag('requests'), flag('containers', 'text', 'c')],
      run: setResources,
    },
    {
      name: 'serviceaccount',
      aliases: ['sa'],
      summary: 'Update the service account of a resource',
      usage: 'kubectl set serviceaccount (-f FILENAME | TYPE NAME) SERVICE_ACCOUNT [options]',
      flags: omitFlags(FLAGS, 'selector'),
      run: setServiceAccount,
    },
    {
      name: 'selector',
      summary: 'Set the selector on a resource',
      usage: 'kubectl set selector (-f FILENAME | TYPE NAME) EXPRESSIONS [options]',
      flags: omitFlags(FLAGS, 'selector', 'kustomize'),
      run: setSelector,
    },
    {
      name: 'subject',
      summary: 'Update the user, group, or service account in a role binding or cluster role binding',
      usage:
        'kubectl set subject (-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [options]',
      flags: [...omitFlags(FLAGS, 'record'), ...SUBJECT_FLAGS],
      run: setSubject,
    },
  ],
}

function* setImage(invocation: Invocation): Task<void> {
  const { resources, pairs } = splitPairs(invocation.args, 'image')
  const infos = yield* findObjects(invocation, resources)
  const images = [...parsePairs(pairs, 'image', { supportRemove: false }).set]
  if (images.length === 0) throw failure('at least one image update is required')
  if (images.length > 1 && images.some(([name]) => name === '*'))
    throw failure(
      'all containers are already specified by *, but saw more than one container_name=container_image pairs',
    )
  const buildPatch: PodSpecPatch = (spec, reportError) => {
    const matchesName = (container: Json, name: string): boolean =>
      name === '*' || getString(container, 'name') === name
    for (const [name] of images)
      if (!listAllContainers(spec).some((container) => matchesName(container, name)))
        reportError(`error: unable to find container named "${name}"`)
    return patchContainers(spec, (container) => {
      const [, image] = images.find(([name]) => matchesName(container, name)) ?? []
      return image === undefined || image === getString(container, 'image') ? null : { image }
    })
  }
  yield* patchPodSpecs(invocation, infos, buildPatch, {
    operation: 'image updated',
    errorPrefix: 'failed to patch image update to pod template:',
  })
}

function* setResources(invocation: Invocation): Task<void> {
  const { flags } = invocation
  const infos = yield* findObjects(invocation)
  if (flags.text('limits') === '' && flags.text('requests') === '')
    throw failure('you must specify an update to requests or limits (in the form of --requests/--limits)')
  const requirements: Record<string, JsonObject> = {}
  for (const requirementField of ['limits', 'requests'])
    if (flags.text(requirementField) !== '')
      requirements[requirementField] = parseResourceList(flags.text(requirementField))
  const containerPattern = flags.text('containers') || '*'
  const buildPatch: PodSpecPatch = (spec, reportError) => {
    if (!listAllContainers(spec).some((container) => matchesContainerPattern(container, containerPattern)))
      reportError(`error: unable to find container named ${containerPattern}`)
    return patchContainers(spec, (container) => {
      const current = getMap(container, 'resources')
      const hasChanges = Object.entries(requirements).some(([requirementField, amounts]) =>
        Object.keys(amounts).some((name) => {
          const quantity = normalizeQuantity(getString(amounts, name), true)
          return 'text' in quantity && quantity.text !== getString(current, requirementField, name)
        }),
      )
      return hasChanges && matchesContainerPattern(container, containerPattern)
        ? { resources: requirements }
        : null
    })
  }
  yield* patchPodSpecs(invocation, infos, buildPatch, {
    operation: 'resource requirements updated',
    errorPrefix: 'failed to patch resources update to pod template',
  })
}

function* setServiceAccount(invocation: Invocation): Task<void> {
  const { args } = invocation
  const serviceAccountName = args.at(-1)
  if (serviceAccountName === undefined) throw failure('serviceaccount is required')
  const infos = yield* findObjects(invocation, args.slice(0, -1))
  yield* patchPodSpecs(invocation, infos, () => ({ serviceAccountName }), {
    operation: 'serviceaccount updated',
    errorPrefix: 'failed to patch ServiceAccountName',
  })
}

/** Replaces the selector of a Service. Other kinds are not supported. */
function* setSelector(invocation: Invocation): Task<void> {
  const { args, flags } = invocation
  const expression = args.at(-1)
  if (expression === undefined) throw failure('one selector is required')
  const selector = parseLabels(expression)
  const printResult = createResultPrinter(invocation)
  const names = flags.has('filename') ? [] : args.slice(0, -1)
  yield* visitAll(yield* findObjects(invocation, names), function* (info) {
    if (info.type.kind !== 'Service') throw failure(`cannot set a selector on ${info.type.kind}`)
    const current = getMap(info.object, 'spec', 'selector')
    const removedKeys = Object.keys(current).filter((key) => !Object.hasOwn(selector, key))
    const selectorPatch = { ...Object.fromEntries(removedKeys.map((key) => [key, null])), ...selector }
    const body = { spec: { selector: selectorPatch } }
    const result = yield* patchResourceInfo(invocation, info, body, 'kubectl-set', CONTENT_MERGE_PATCH)
    if (!result.ok) throw apiFailure(result.status)
    yield* printResult(withTypeMeta(info.type, asJsonObject(result.object)), 'selector updated')
  })
}

function* setSubject(invocation: Invocation): Task<void> {
  const added = buildSubjects(invocation)
  if (added.length === 0)
    throw failure('you must specify at least one value of user, group or serviceaccount')
  const printResult = createResultPrinter(invocation)
  yield* visitAll(yield* findObjects(invocation), function* (info) {
    const current = getArray(info.object, 'subjects')
    const hasSubject = (subject: Json): boolean =>
      current.some((existing) =>
        ['kind', 'name', 'namespace'].every(
          (field) => getString(existing, field) === getString(subject, field),
        ),
      )
    const body = { subjects: [...current, ...added.filter((subject) => !hasSubject(subject))] }
    const result = yield* patchResourceInfo(invocation, info, body, 'kubectl-set', CONTENT_MERGE_PATCH)
    if (!result.ok) throw apiFailure(result.status)
    yield* printResult(withTypeMeta(info.type, asJsonObject(result.object)), 'subjects updated')
  })
}
