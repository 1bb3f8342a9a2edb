// Shows how kube-apiserver authorizes a request: the user and the action, whether a Role allows the action,
// whether a RoleBinding grants that Role to the user, and the decision.

import { classNames } from '../../../design/class-names.ts'
import { KindIcon } from '../../../drawing/shapes/kind-icon.tsx'
import { ObjectShape } from '../../../drawing/shapes/shapes.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { useView } from '../../../store/view.ts'
import { detailViewTexts } from '../texts.ts'

interface CheckProps {
  readonly heading: string
  /** The kind of the object that may allow the request. */
  readonly kind: string
  /** The name and a summary of the matching object, or null if there is none. */
  readonly match: readonly [name: string, summary: string] | null
  readonly missingMessage: string
}

function Check({ heading, kind, match, missingMessage }: CheckProps) {
  const highlightClass = useSubjectClass()
  return (
    <li>
      <small>{heading}</small>
      <ObjectShape
        kind={kind}
        name={match?.[0] ?? ''}
        isWaiting={match === null}
        className={classNames('admission-object', highlightClass(kind.toLowerCase()))}
      >
        <b className="admission-large" data-tone={match === null ? 'bad' : 'ok'}>
          {match === null ? '✕' : '✓'}
        </b>
        {match === null ? <em data-tone="bad">{missingMessage}</em> : <code>{match[1]}</code>}
      </ObjectShape>
    </li>
  )
}

/** The status that kubectl prints. */
const FORBIDDEN = 'Forbidden'

export function Authorization() {
  const texts = useTexts(detailViewTexts).authorization
  const highlightClass = useSubjectClass()
  const accessReview = useView(({ views }) => views.permissions)
  if (accessReview == null) return null
  const { user, verb, resource, namespace, role, binding, isAllowed } = accessReview
  return (
    <ol className="admission is-chain">
      <li className="admission-requester">
        <b className="admission-large">
          <KindIcon kind="Client" /> {user}
        </b>
        <span>{texts.request(verb, resource)}</span>
        <span>{texts.inNamespace(namespace)}</span>
      </li>
      <Check
        heading={texts.permissions}
        kind="Role"
        match={role && [role.name, `${role.verbs.join(', ')} ${resource}`]}
        missingMessage={texts.noRole(namespace)}
      />
      <Check
        heading={texts.subjects}
        kind="RoleBinding"
        match={binding === null ? null : [binding, user]}
        missingMessage={texts.noBinding(namespace, user)}
      />
      <li
        className={classNames('admission-decision', highlightClass('authorization'))}
        data-tone={isAllowed === null ? undefined : isAllowed ? 'ok' : 'bad'}
      >
        <b className="admission-large">{isAllowed === null ? '…' : isAllowed ? texts.allowed : FORBIDDEN}</b>
      </li>
    </ol>
  )
}
