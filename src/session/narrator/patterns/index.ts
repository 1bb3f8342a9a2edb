// The table of patterns for each type of event. To add a sentence, write a pattern in the file of its family and add a line here.
import { parseRegistryKey } from '../../../projections/facts.ts'
import type { StorageEvent } from '../../../projections/newest-writes.ts'
import { isRequest } from '../../../sim/api/messages.ts'
import type {
  Deployment,
  EndpointSlice,
  Event,
  Node,
  Pod,
  ReplicaSet,
  Service,
} from '../../../sim/api/objects.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../sim/api/volumes/objects.ts'
import type {
  CertificateSigningRequest,
  CronJob,
  HorizontalPodAutoscaler,
  Job,
  PodDisruptionBudget,
} from '../../../sim/apiserver/kinds/index.ts'
import type { TraceEvent } from '../../../sim/kernel/trace.ts'
import { isMessage } from '../../../sim/kernel/trace.ts'
import type { Scene, Telling } from '../story.ts'
import { tellAutoscaler } from './autoscalers.ts'
import { tellBalancer } from './balancer.ts'
import { tellSigningRequest } from './certificates.ts'
import { changeOf } from './change.ts'
import { tellClaim, tellClaimWaits, tellVolume } from './claims.ts'
import { tellHost, tellProcess } from './components.ts'
import { tellCronJob } from './cron-jobs.ts'
import { tellBudget, tellForbidden } from './disruption-budgets.ts'
import { tellDocker } from './docker.ts'
import { tellDrained } from './drains.ts'
import { tellElection, tellMajority } from './etcd.ts'
import { tellFault } from './faults.ts'
import { tellFirstRules } from './first-rules.ts'
import { tellFoundConfig } from './found-config.ts'
import { tellPulled } from './images.ts'
import { tellJob } from './jobs.ts'
import { tellLeadership } from './masters.ts'
import { tellLoss, tellMessage } from './network.ts'
import { tellNode } from './nodes.ts'
import { tellPodEnd } from './pod-ends.ts'
import { tellEviction } from './pod-evictions.ts'
import { tellPodStart } from './pod-starts.ts'
import { tellPodTrouble, tellReported } from './pod-trouble.ts'
import { tellPreemption } from './preemption.ts'
import { tellRefusal } from './refusals.ts'
import { tellRefusedPods } from './refused-pods.ts'
import { tellUnschedulable } from './scheduling.ts'
import { tellSecondUndo } from './second-undo.ts'
import { tellEndpoints, tellService } from './services.ts'
import { tellBegunInVain, tellStandstill } from './standstill.ts'
import { tellStored } from './stored.ts'
import { tellDeletedAgain } from './terminating.ts'
import { tellVisitors } from './visitors.ts'
import { tellVisit } from './visits.ts'
import { tellDeployment, tellProgress, tellReplicaSet } from './workloads.ts'

type StoragePattern = (event: StorageEvent, scene: Scene) => readonly Telling[]

/** Patterns for writes, by the resource that is written. */
const RESOURCES: Readonly<Record<string, readonly StoragePattern[]>> = {
  nodes: [(event, scene) => tellNode(changeOf<Node>(event), scene)],
  pods: [
    (event, scene) => tellFoundConfig(changeOf<Pod>(event), scene),
    (event, scene) => tellPodStart(changeOf<Pod>(event), scene),
    (event, scene) => tellPodTrouble(changeOf<Pod>(event), scene),
    (event, scene) => tellEviction(changeOf<Pod>(event), scene),
    (event, scene) => tellPodEnd(changeOf<Pod>(event), scene),
  ],
  replicasets: [(event, scene) => tellReplicaSet(changeOf<ReplicaSet>(event), scene)],
  deployments: [
    (event, scene) => tellSecondUndo(changeOf<Deployment>(event), scene),
    (event, scene) => tellDeployment(changeOf<Deployment>(event), scene),
  ],
  jobs: [(event, scene) => tellJob(changeOf<Job>(event), scene)],
  cronjobs: [(event) => tellCronJob(changeOf<CronJob>(event))],
  horizontalpodautoscalers: [(event) => tellAutoscaler(changeOf<HorizontalPodAutoscaler>(event))],
  poddisruptionbudgets: [(event) => tellBudget(changeOf<PodDisruptionBudget>(event))],
  persistentvolumeclaims: [(event) => tellClaim(changeOf<PersistentVolumeClaim>(event))],
  persistentvolumes: [(event) => tellVolume(changeOf<PersistentVolume>(event))],
  certificatesigningrequests: [(event) => tellSigningRequest(changeOf<CertificateSigningRequest>(event))],
  services: [(event, scene) => tellService(changeOf<Service>(event), scene)],
  endpointslices: [(event, scene) => tellEndpoints(changeOf<EndpointSlice>(event), scene)],
  events: [
    (event, scene) => tellReported(changeOf<Event>(event), scene),
    (event) => tellRefusedPods(changeOf<Event>(event)),
    (event) => tellClaimWaits(changeOf<Event>(event)),
    (event, scene) => tellPreemption(changeOf<Event>(event), scene),
  ],
}
const ANY_RESOURCE: readonly StoragePattern[] = [(event, scene) => tellProgress(changeOf(event), scene)]
/** Resources that components write all the time, or as a side effect. */
const SILENT: ReadonlySet<string> = new Set([
  'leases',
  'events',
  'endpoints',
  'controllerrevisions',
  'masterleases',
  'ranges',
])

export function tellingsOf(event: TraceEvent, scene: Scene): readonly Telling[] {
  if (isMessage(event))
    return [
      ...tellMessage(event, scene),
      ...(isRequest(event) ? [...tellBegunInVain(event, scene), ...tellDeletedAgain(event, scene)] : []),
    ]
  switch (event.type) {
    case 'storage': {
      const { resource } = parseRegistryKey(event.key)
      const own = (RESOURCES[resource] ?? ANY_RESOURCE).flatMap((pattern) => pattern(event, scene))
      return own.length > 0 || SILENT.has(resource) ? own : tellStored(changeOf(event), scene)
    }
    case 'fault':
      return tellFault(event, scene)
    case 'host':
      return tellHost(event, scene)
    case 'process':
      return [...tellProcess(event, scene), ...tellMajority(event, scene), ...tellStandstill(scene)]
    case 'command':
      return [...tellBegunInVain(event, scene), ...tellVisitors(event, scene)]
    case 'raft-state':
      return tellElection(event, scene)
    case 'leadership':
      return tellLeadership(event, scene)
    case 'schedule':
      return tellUnschedulable(event, scene)
    case 'lost':
      return tellLoss(event, scene)
    case 'runtime':
      return tellPulled(event)
    case 'output':
      return [
        ...tellForbidden(event),
        ...tellDrained(event, scene.story),
        ...tellRefusal(event, scene),
        ...tellDocker(event, scene),
      ]
    case 'network':
      return event.step === 'rules-synced' ? tellFirstRules(scene) : tellBalancer(event, scene)
    case 'packet':
      return tellVisit(event, scene)
    default:
      return []
  }
}
