// The schema of scenario files, also published as JSON Schema. A scenario is data: a topology, and chapters with operations,
// milestones, questions and expectations.

import * as z from 'zod/mini'
import { files, upTo, within } from '../input/basic-schemas.ts'
import { ETCD_SIZES, LIMITS, MASTERS } from '../input/limits.ts'
import { machineOptions } from '../input/machine-options.ts'
import { networkModes } from '../input/network-modes.ts'
import { requestStreamSpec } from '../input/request-stream-spec.ts'
import { milestoneHop } from './hop-schema.ts'
import { imageOverrides } from './images-schema.ts'
import { coursePlace, lessonTests } from './lesson-schema.ts'
import { allowOldKeys } from './old-keys.ts'
import { patternProblem } from './pattern-cost.ts'
import { duration, fault, identifier, list, name, restDuration, text } from './scenario-values.ts'
import { MESSAGES } from './schema-messages.ts'

/** A regular expression that can't run for long on any text. */
const regularExpression = z.string().check((context) => refusePattern(context, context.value))
const fact = z.string().check(z.maxLength(LIMITS.pattern + 2), (context) => {
  const { value } = context
  if (value.length > 1 && value.startsWith('/') && value.endsWith('/'))
    refusePattern(context, value.slice(1, -1))
})

function refusePattern(context: z.core.ParsePayload<string>, source: string): void {
  const problem = patternProblem(source)
  if (problem !== undefined)
    context.issues.push({
      code: 'custom',
      input: context.value,
      message: `the pattern ${problem}`,
      // Marks the issue as minor, so a union reports the errors of this shape: everything else in it fits.
      continue: true,
    })
}
const factPattern = z
  .record(name, z.union([fact, list(fact)]))
  .check(
    z.describe(
      'Facts of a trace event: each equals the text, is one of the texts, or matches /a regular expression/. In a milestone `$id.fact` is a fact of the event that reached milestone `id`.',
    ),
  )

const expectation = z.union([
  z.strictObject({ milestone: name }),
  z.strictObject({
    pods: z.strictObject({
      namespace: z._default(name, 'default'),
      prefix: z._default(name, ''),
      phase: z.optional(name),
      ready: z.optional(z.boolean()),
      deleting: z.optional(z.boolean()),
      node: z
        .optional(name)
        .check(z.describe('A node; `!name` is any other; `$nodeOf(prefix)` names one by a Pod.')),
      count: z
        .optional(z.int().check(z.minimum(0)))
        .check(z.describe('Exactly so many; absent: at least one.')),
    }),
  }),
  z.strictObject({ node: z.strictObject({ name, ready: z.enum(['True', 'False', 'Unknown']) }) }),
  z.strictObject({
    host: z.strictObject({ name, up: z.boolean().check(z.describe('Whether the machine has power.')) }),
  }),
  z.strictObject({ etcdLeader: z.boolean().check(z.describe('Whether a live member leads.')) }),
  z.strictObject({
    etcdMembers: z.array(z.int()).check(z.describe('How many members may be running, such as [0, 1].')),
  }),
  z.strictObject({
    output: z.strictObject({
      exitCode: z.optional(z.int()),
      stdout: z.optional(regularExpression).check(z.describe('A regular expression.')),
      stderr: z.optional(regularExpression).check(z.describe('A regular expression.')),
    }),
  }),
  z.strictObject({ event: factPattern.check(z.describe('An event that happens in this chapter.')) }),
  z.strictObject({ never: factPattern.check(z.describe('An event that has not happened in this chapter.')) }),
  z.strictObject({
    answered: requestStreamSpec.shape.service.check(
      z.describe('A Service that has lost none of its visitors in this chapter.'),
    ),
  }),
  z.strictObject({ quiet: z.literal(true).check(z.describe('Nothing is left to happen but heartbeats.')) }),
])

const line = upTo(LIMITS.line).check(z.describe('A command line, with or without the word kubectl.'))
const besideLine = {
  files: z._default(files, {}),
  background: z
    ._default(z.boolean(), false)
    .check(z.describe('Go on without waiting for the command to end.')),
}

const operation = z.union(
  [
    z.strictObject({ kubectl: line, ...besideLine }),
    z.pipe(
      z.strictObject({ shell: line, ...besideLine }),
      z.transform(({ shell, ...others }) => ({ kubectl: shell, ...others })),
    ),
    z.strictObject({
      interrupt: z
        .literal(true)
        .check(z.describe('Presses Ctrl+C, which ends the newest command in the background.')),
    }),
    z.strictObject({
      fault,
      as: z.optional(identifier).check(z.describe('A name, for `heal`.')),
    }),
    z.strictObject({ heal: identifier }),
    z.strictObject({
      add: z
        .enum(['node', 'old-node'])
        .check(z.describe('Another machine joins the cluster; an old one has Kubernetes 1.23 and Docker.')),
    }),
    z.strictObject({
      requests: requestStreamSpec.check(z.describe('Somebody visits a Service, so many times a second.')),
    }),
    z.strictObject({
      stop: requestStreamSpec.shape.service.check(z.describe('The Service whose visitors go.')),
    }),
    z.strictObject({ network: networkModes.check(z.describe('All nodes change to these modes.')) }),
    z.strictObject({ wait: duration }),
    z.strictObject({
      settle: duration.check(z.describe('Waits until the cluster has settled, but no longer than this.')),
    }),
    z.strictObject({ until: list(expectation).check(z.minLength(1)) }),
  ],
  MESSAGES.operation.en,
)

/** Older files call the Application view `map`. */
const view = z.pipe(
  z.enum(['architecture', 'application', 'map', 'packet']),
  z.transform((name) => (name === 'map' ? 'application' : name)),
)

const proof = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('decision') }).check(z.describe("The scheduler's table.")),
  z.strictObject({ kind: z.literal('output') }).check(z.describe('What the last command printed.')),
  z
    .strictObject({ kind: z.literal('object'), key: name, fields: z._default(list(name), []) })
    .check(
      z.describe('An object as it is recorded, `resource/namespace/name`; `fields` are the paths to show.'),
    ),
  z
    .strictObject({ kind: z.literal('file'), name, fields: z._default(list(name), []) })
    .check(z.describe('A file that a command of the scenario names.')),
  z.strictObject({ kind: z.literal('members') }).check(z.describe('What each member of etcd has.')),
  z
    .strictObject({
      kind: z.literal('requests'),
      service: requestStreamSpec.shape.service,
      beside: z.optional(requestStreamSpec.shape.service).check(z.describe('Another one, to compare.')),
    })
    .check(z.describe('How requests to a Service have ended.')),
  z
    .strictObject({ kind: z.literal('backends'), service: requestStreamSpec.shape.service })
    .check(z.describe('To which Pods requests to a Service go: by its list, and by the rules of each node.')),
  z
    .strictObject({ kind: z.literal('conversations') })
    .check(z.describe('The stage shows two commands that still run, as windows.')),
  z
    .strictObject({ kind: z.literal('pod'), pod: name.check(z.describe('`namespace/name`.')) })
    .check(z.describe('The stage opens a Pod: its containers, pause, and the volumes that they share.')),
  z.strictObject({ kind: z.literal('disk'), node: name }).check(z.describe('What is on the disk of a node.')),
  z
    .strictObject({ kind: z.literal('benchmarks') })
    .check(z.describe("How the scenario's `benchmarks` have come out.")),
  z.strictObject({ kind: z.literal('none') }),
])

const milestone = z.strictObject({
  id: z
    .string()
    .check(
      z.regex(/^\d+(\.\d+)?$|^[a-z][a-z0-9-]*$/, 'has to be a number such as 13.1, or a lower-case word'),
    ),
  short: text,
  title: text,
  text: text.check(
    z.describe('Paragraphs, `code` and **bold**. The first is shown; the others are behind "More".'),
  ),
  joins: z
    ._default(z.boolean(), false)
    .check(
      z.describe(
        'It is shown together with the milestone before it, in one step whose words are the last one’s.',
      ),
    ),
  known: z
    ._default(z.boolean(), false)
    .check(z.describe('An earlier lesson has taught it: it passes in 3 seconds.')),
  look: z
    .optional(list(name))
    .check(
      z.describe(
        'What to look at: processes, nodes, `etcd`, `control-plane`, `nodes`, `pods/NAMESPACE/NAME`; `etcd-log`: in the Architecture view, the log of each member of etcd; `application` (or `owners`): the grid of Services and nodes, for the whole lesson if its own `look` says so; `replicasets`: the grid, with a band for each ReplicaSet; `permissions`: how kube-apiserver authorizes and admits a request; `rules`: the list by which each machine forwards requests; `records`: what the records say, above each machine; `programs`: the programs inside the named machines; `contents`: the variables, files and volumes of their Pods; `usage`: what containers use, beside their requests and limits; `probes`: the grid, with their probes. Absent: whoever takes part.',
      ),
    ),
  view: z
    .optional(view)
    .check(z.describe('The view that shows it. Absent: the view of the milestone before it.')),
  hop: milestoneHop,
  proof: z.optional(proof).check(z.describe('What proves it. Absent: what fits its event.')),
  hops: z
    .optional(list(factPattern))
    .check(z.describe('The messages to show, in this order. Absent: the chain of causes.')),
  on: z.union([factPattern, list(factPattern).check(z.minLength(1))]),
  from: z.optional(name).check(z.describe('The milestone whose event has to be among the causes.')),
  after: z
    .optional(name)
    .check(
      z.describe(
        'The milestone that has to be reached before, for what no message causes: a time-out, an absence.',
      ),
    ),
})

const question = z.strictObject({
  id: identifier,
  after: name.check(
    z.describe('The milestone after which it is asked, or "opening": before anything happens.'),
  ),
  ask: text,
  options: list(z.strictObject({ id: identifier, text, right: z.boolean(), because: text })).check(
    z.minLength(2),
  ),
})

const chapter = z.strictObject({
  id: identifier,
  title: text,
  intro: text,
  do: z._default(list(operation), []),
  say: z
    .optional(text)
    .check(
      z.describe('Only for a chapter without milestones: it is one step of the lesson, with these words.'),
    ),
  view: z.optional(view).check(z.describe('The view of that step. Absent: the view of the step before it.')),
  button: z
    .optional(text)
    .check(z.describe('What the button that begins it says. Absent: its first command or fault.')),
  milestones: z._default(list(milestone), []),
  questions: z._default(list(question), []),
  expect: z._default(list(expectation), []),
  within: z._default(duration, '10m').check(z.describe('How long the expectations may take.')),
})

const step = z.strictObject({
  ask: z
    .optional(
      z.strictObject({
        question: text,
        options: z.array(text).check(z.minLength(2), z.maxLength(LIMITS.options)),
        right: within(1, LIMITS.options).check(z.describe('The number of the right option, counted from 1.')),
      }),
    )
    .check(z.describe('A question before the operations.')),
  do: z
    ._default(list(operation), [])
    .check(
      z.describe('The step ends when these have ended and the cluster has settled, or after a last `wait`.'),
    ),
  say: z.optional(text).check(z.describe('The words after the operations. Paragraphs, `code` and **bold**.')),
  view: z.optional(view).check(z.describe('Absent: the view of the step before it.')),
  expect: z
    ._default(list(expectation), [])
    .check(z.describe('What `vitrine run` checks at the end of the step.')),
})

const goalStep = z.strictObject({
  says: text.check(z.describe('What the reader is told of it.')),
  when: list(expectation).check(z.minLength(1)),
  lasts: z.optional(duration).check(z.describe('How long it has to be so without a break.')),
  follows: z
    ._default(z.boolean(), false)
    .check(z.describe('It counts only what happens after the step before it has come true.')),
  stays: z._default(z.boolean(), false).check(z.describe('Once it has come true, it counts from then on.')),
})

const challenge = z.strictObject({
  id: identifier,
  title: text,
  hint: text,
  from: name.check(z.describe('The milestone after which it starts.')),
  compare: text.check(z.describe('What it took in the lesson: the result to beat.')),
  goal: list(z.union([goalStep, expectation])).check(
    z.minLength(1),
    z.describe('All of it has to hold at one moment. What `says` something is shown, and ticked off.'),
  ),
  keep: z._default(list(expectation), []).check(z.describe('All of it has to hold the whole time.')),
  broken: z
    .optional(text)
    .check(z.describe('What the reader is told when `keep` does not hold: "A visitor was refused".')),
  within: z.optional(duration).check(z.describe('Absent: there is time enough.')),
  since: z
    .optional(upTo(LIMITS.line))
    .check(z.describe('The time begins with the last command that contains this. Absent: with the task.')),
})

const benchmarks = z.strictObject({
  kubectl: upTo(LIMITS.line).check(z.describe('The command line that each cluster runs.')),
  until: factPattern.check(z.describe('Facts of the write to etcd at which it is done.')),
  clusters: z
    .array(
      z.strictObject({
        label: text,
        etcd: z._default(z.literal(ETCD_SIZES), 3),
        faults: z._default(list(fault), []),
      }),
    )
    .check(z.minLength(2), z.maxLength(6)),
})

const advice = z.strictObject({
  title: text,
  questions: list(
    z.strictObject({
      ask: text,
      options: list(z.strictObject({ text, points: within(-9, 9) })).check(z.minLength(2)),
    }),
  ).check(z.minLength(1)),
  answers: list(z.strictObject({ least: within(-99, 99), text })).check(
    z.minLength(1),
    z.describe('By the sum of the points: the last one that is reached. The first one has no bound.'),
  ),
})

export const scenarioFile = z
  .strictObject({
    name: identifier,
    course: z
      .optional(coursePlace)
      .check(z.describe("Only for a built-in lesson: its place in Vitrine's course.")),
    title: text,
    about: z.prefault(text, ''),
    moment: z
      .optional(identifier)
      .check(z.describe("The milestone that stays in mind. Its picture stands on the lesson's static page.")),
    seed: z._default(within(0, 4294967295), 1),
    topology: z.prefault(
      z.strictObject({
        controlPlanes: z._default(within(1, MASTERS.length), 1),
        etcd: z._default(z.literal(ETCD_SIZES), 3),
        stacked: z
          .optional(z.boolean())
          .check(
            z.describe('Members of etcd are on the machines of the control plane, and go down with them.'),
          ),
        nodes: z._default(within(1, LIMITS.nodes), 3),
        kubeadm: z
          .optional(z.boolean())
          .check(z.describe('kubeadm has installed the cluster, whose own parts have Pods in kube-system.')),
        proxyMode: z
          .optional(z.enum(['iptables', 'ipvs']))
          .check(z.describe('The mode of kube-proxy. Absent: iptables with `kubeadm`, else IPVS.')),
        podNetwork: z
          .optional(z.enum(['vxlan', 'host-gw']))
          .check(z.describe('The way of packets between nodes: wrapped, or by plain routes. Absent: vxlan.')),
        coreDns: z
          .optional(z.boolean())
          .check(z.describe('Pods of CoreDNS answer for names, not each node. Absent: true with `kubeadm`.')),
        watchesAllKinds: z.optional(z.boolean()).check(z.describe('Garbage of all kinds is collected.')),
        docker: z
          .optional(z.boolean())
          .check(z.describe('There is another machine beside the cluster, with Docker alone.')),
        practice: z
          .optional(z.boolean())
          .check(
            z.describe(
              'The machines are those of practice platforms: the user is root on controlplane, nodes are node01, node02 and so on, and each has 1 CPU and 2 GB.',
            ),
          ),
        balancer: z
          .optional(list(name).check(z.minLength(1)))
          .check(
            z.describe(
              'The nodes by which visitors from outside come in: a balancer sends them to each in turn, and leaves out those that do not answer. Absent: all nodes.',
            ),
          ),
        images: z.optional(imageOverrides),
        ...machineOptions.shape,
      }),
      {},
    ),
    settle: z
      ._default(restDuration, '20s')
      .check(z.describe('How long the cluster has to come to rest before the story starts.')),
    prepare: z
      ._default(list(operation), [])
      .check(z.describe('What is done before the story starts, so that the cluster is not empty.')),
    view: z
      .optional(view)
      .check(z.describe('The view that the lesson begins with. Absent: the Application view.')),
    look: z
      .optional(list(name))
      .check(z.describe('What matters before anything happens, as in a milestone. Absent: everything.')),
    toScale: z
      .optional(z.boolean())
      .check(z.describe('For lessons about room: Pods on the Map are as wide as their share of the CPU.')),
    parts: z
      .optional(z.record(name, list(name)))
      .check(
        z.describe(
          'For a monolith in a Docker container, by its name: its parts. The grid draws them as labels, level with the Services of the same names.',
        ),
      ),
    steps: z
      .optional(z.array(step).check(z.maxLength(LIMITS.chapters)))
      .check(z.describe('A lesson in steps: the short form, in place of `chapters`.')),
    chapters: z
      ._default(z.array(chapter).check(z.maxLength(LIMITS.chapters)), [])
      .check(z.describe('Without chapters and steps it teaches nothing, and is for free play.')),
    recap: z
      ._default(list(z.strictObject({ lead: text, text })), [])
      .check(z.describe('What was seen: each a few words, such as "50 s", and a sentence.')),
    advice: z
      .optional(advice)
      .check(z.describe("Questions about the reader's own case at the end, and what follows for him.")),
    benchmarks: z
      .optional(benchmarks)
      .check(z.describe('Clusters that nobody sees, built in other ways, which do the same, to compare.')),
    challenges: z
      ._default(list(challenge), [])
      .check(z.describe('Tasks after the lesson. The cluster grades them.')),
    tests: z
      .prefault(lessonTests, {})
      .check(z.describe('Only for a built-in lesson: what its tests need to know.')),
  })
  .check(z.describe('A Vitrine scenario.'))

export type ScenarioFile = z.infer<typeof scenarioFile>
/** A file as it is written: without defaults, and with texts in any language. */
export type WrittenScenario = z.input<typeof scenarioFile>
export type ShortStep = z.infer<typeof step>
/** What a session plays. Steps are compiled to chapters. The other fields are for the build and the tests, and reach no bundle. */
export type Scenario = Omit<ScenarioFile, 'course' | 'tests' | 'steps'> & {
  /** True if its file is a lesson in steps, which the page's editor can open. */
  readonly hasSteps?: true
}

export const scenarioSchema = (): unknown =>
  z.toJSONSchema(scenarioFile, { io: 'input', override: ({ jsonSchema }) => allowOldKeys(jsonSchema) })
