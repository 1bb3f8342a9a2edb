// Answers "What still works?" by making seven attempts on discarded forks, now and again a minute later.

import { seconds } from '../../../simulator/micros.ts'
import type { Branch } from '../../history/branch.ts'
import type { ProblemKind } from '../../protocol/problem-kinds.ts'
import type { Problem } from '../../protocol/problem-view.ts'
import type { Attempt, AttemptId } from '../../protocol/what-works.ts'
import { MAX_NODE_CARDS } from '../../scale.ts'
import type { Session } from '../../session.ts'
import { clusterAt } from '../diagnosis/cluster-view.ts'
import { diagnose } from '../diagnosis/diagnose.ts'
import { AttemptFork, simulateUntil } from './attempt-fork.ts'
import type { Finding } from './attempts.ts'
import { ATTEMPTS } from './attempts.ts'
import { texts } from './texts.ts'

/** A failover, or the detection of a dead node, is over by then. */
const LATER_MICROS = seconds(60)
/** An attempt that succeeds more slowly than this reports its duration. */
const SLOW_MICROS = seconds(5)

const IDS: readonly AttemptId[] = ['serve', 'api', 'restart', 'create', 'schedule', 'start', 'route']
const NEEDS_API: readonly AttemptId[] = ['create', 'schedule', 'start', 'route']

/** The symptoms of the diagnosis that can explain each attempt's failure, most direct first. */
const SYMPTOMS: Readonly<Record<AttemptId, readonly ProblemKind[]>> = {
  serve: ['requests-lost', 'service-down'],
  api: ['kubectl-fails'],
  restart: ['node-unusable'],
  create: ['no-reconciling'],
  schedule: ['no-scheduling'],
  start: ['node-unusable'],
  route: ['no-reconciling', 'rules-frozen'],
}

const listLines = (problem: Problem): readonly Problem[] => [problem, ...problem.causes.flatMap(listLines)]

const mentions = (problem: Problem, node: string): boolean =>
  listLines(problem).some(({ subjects }) => subjects.some((subject) => subject.split('/')[0] === node))

/** Returns the nodes with a problem, then the healthy ones. In a large cluster, it samples both. */
function chooseNodes(branch: Branch, problems: readonly Problem[]): readonly string[] {
  const names = branch.diagram
    .at(branch.recording.length)
    .nodes.values()
    .map(({ name }) => name)
  const affected = names.filter((name) => problems.some((problem) => mentions(problem, name)))
  const healthy = names.filter((name) => !affected.includes(name))
  return [...affected.slice(0, MAX_NODE_CARDS), ...healthy.slice(0, MAX_NODE_CARDS)]
}

/** The diagnosis may list a cause only under a workload's symptom, so an attempt also accepts the tree about its node. */
function findProblem(problems: readonly Problem[], id: AttemptId, { except }: Finding): Problem | undefined {
  const candidates = problems.filter((problem) => except?.some((node) => mentions(problem, node)) ?? true)
  const [match] = SYMPTOMS[id].flatMap((kind) =>
    candidates.filter((problem) => listLines(problem).some((line) => line.kind === kind)),
  )
  return match ?? (except === undefined ? undefined : candidates[0])
}

function makeAttempts(base: Branch): readonly Attempt[] {
  const diagnoseHead = (branch: Branch) => diagnose(clusterAt(branch, branch.recording.length, branch.head))
  const problems = diagnoseHead(base)
  const nodes = chooseNodes(base, problems)
  const attempts: Attempt[] = []
  for (const id of IDS) {
    const write = attempts.find((attempt) => attempt.id === 'api')
    if (write?.result === 'fails' && NEEDS_API.includes(id)) {
      attempts.push({ ...write, id, result: 'untried', text: texts.needsApi })
      continue
    }
    const fork = new AttemptFork(base)
    const finding = ATTEMPTS[id](fork, nodes)
    const isSlow = finding.result === 'works' && id !== 'serve' && fork.elapsedMicros > SLOW_MICROS
    const text = isSlow
      ? texts.withDuration(finding.text, Math.round(fork.elapsedMicros / seconds(1)))
      : finding.text
    const hasFailed = finding.result === 'fails' || finding.result === 'partly'
    const problem = hasFailed ? findProblem(problems, id, finding) : undefined
    attempts.push({ id, ...finding, text, ...(problem && { problem }) })
  }
  return attempts
}

/** Makes the attempts at the cursor. The session's history and digest don't change. */
export function findWhatWorks({ branch, cursor }: Pick<Session, 'branch' | 'cursor'>): readonly Attempt[] {
  const base = branch.forkAside(cursor)
  const attempts = makeAttempts(base)
  simulateUntil(base, cursor + LATER_MICROS)
  const laterAttempts = makeAttempts(base)
  return attempts.map((attempt, index) => {
    const later = laterAttempts[index]?.result ?? attempt.result
    return later === attempt.result ? attempt : { ...attempt, later }
  })
}
