// Shows admission by a ResourceQuota: the ReplicaSet that needs more Pods, the quota that rejects them, and
// the resulting event.

import { classNames } from '../../../design/class-names.ts'
import { ObjectShape } from '../../../drawing/shapes/shapes.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { useView } from '../../../store/view.ts'
import { detailViewTexts } from '../texts.ts'

/** The reason of the event that a controller records when a Pod is rejected. */
const FAILED_CREATE = 'FailedCreate'

/** Keeps only `exceeded quota: NAME`, because the whole message doesn't fit on the card. */
const shortenRejection = (message: string): string => /exceeded quota: [^,]+/.exec(message)?.[0] ?? message

export function Quota() {
  const texts = useTexts(detailViewTexts).quota
  const subjectClass = useSubjectClass()
  const objects = Object.values(useView(({ diagram }) => diagram.workloads))
  const quota = objects.find(({ maxPods }) => maxPods !== undefined)
  const replicaSet = objects.findLast(
    ({ kind, namespace }) => kind === 'ReplicaSet' && namespace === quota?.namespace,
  )
  if (quota?.maxPods === undefined || replicaSet?.progress == null) return null
  const { currentReplicas = 0 } = replicaSet
  const { desired } = replicaSet.progress
  const rejection = replicaSet.isCreateFailing ? replicaSet.createError : undefined
  return (
    <ol className="admission">
      <li className="admission-wide">
        <ObjectShape
          kind={replicaSet.kind}
          icon={replicaSet.kind}
          name={replicaSet.name}
          className="admission-object"
        >
          <span>
            {texts.desired} <b className="admission-large">{desired}</b> {texts.current}{' '}
            <b className="admission-large" data-tone={currentReplicas < desired ? 'bad' : 'ok'}>
              {currentReplicas}
            </b>
          </span>
          {rejection === undefined ? null : (
            <ObjectShape
              kind="Event"
              name={FAILED_CREATE}
              className={classNames('admission-event', subjectClass('event'))}
            >
              <b data-tone="bad">{shortenRejection(rejection)}</b>
            </ObjectShape>
          )}
        </ObjectShape>
      </li>
      <li className="admission-gate" data-tone={rejection === undefined ? undefined : 'bad'}>
        <span>{texts.creates} →</span>
        {rejection === undefined ? null : <b className="admission-large">← {texts.rejected}</b>}
      </li>
      <li>
        <small>{texts.admission}</small>
        <ObjectShape kind={quota.kind} name={quota.name} className="admission-object">
          <b className="admission-large">{texts.used(quota.usedPods ?? 0, quota.maxPods)}</b>
        </ObjectShape>
      </li>
    </ol>
  )
}
