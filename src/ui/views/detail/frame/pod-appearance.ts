// Computes the content that a Pod's compact and expanded cards share.

import type { PodView } from '../../../../session/protocol/views.ts'
import {
  describeActualState,
  describePodState,
  statusTextOf,
} from '../../../drawing/cluster-state/pod-description.ts'
import { splitPodName } from '../../../drawing/cluster-state/pod-names.ts'
import type { Catalog } from '../../../i18n/catalog.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { getActiveLesson, useView } from '../../../store/view.ts'
import { detailViewTexts } from '../texts.ts'
import { podIdOf } from './participants.ts'

export const ownerNameOf = ({ owner }: Pick<PodView, 'owner'>): string | undefined => owner?.split('/')[1]

/** Returns READY and STATUS as kubectl prints them, and the actual state if it differs. */
function buildFooter(pod: PodView, texts: Catalog['diagram']) {
  if (!pod.existsInApi) return { status: describePodState(pod, texts)[0] ?? '' }
  return {
    status: statusTextOf(pod),
    ready: pod.readyColumn,
    isStale: pod.state.isStale,
    actualState: describeActualState(pod, texts),
  }
}

export function usePodAppearance(pod: PodView) {
  const texts = useTexts().diagram
  const captions = useTexts(detailViewTexts).pods
  const subjectClass = useSubjectClass()
  const hosts = useView(({ diagram }) => diagram.hosts)
  // A step may start before the beginning of the timeline.
  const stepStart = useView((view) =>
    Math.max(view.timeline.start, getActiveLesson(view)?.startedAt ?? Number.POSITIVE_INFINITY),
  )
  const isDocker = pod.isDocker === true
  const isNew = !isDocker && (pod.sandboxIntervals[0] ?? 0) >= stepStart
  const podCaption = isNew ? captions.newPod : captions.pod
  const [workloadName] = splitPodName(pod)
  const location = pod.node === null ? texts.withoutNode : texts.onNode(pod.node)
  const describe = isDocker ? texts.dockerName : texts.podName
  const item = {
    subject: { kind: 'pod', uid: pod.uid } as const,
    object: `pods/${podIdOf(pod)}`,
    name: describe(pod.name, describePodState(pod, texts).join(', '), location),
    title: podIdOf(pod),
  }
  return {
    shapeProps: {
      item,
      appearance: pod.state.summary,
      isPoweredOff: hosts[pod.node ?? '']?.up === false,
      isContainer: isDocker,
    },
    footer: { ...buildFooter(pod, texts), restarts: pod.restarts },
    caption: isDocker ? captions.container : podCaption,
    subjectClass: subjectClass('pod', workloadName, pod.node ?? 'pending', isNew && 'new'),
  }
}
