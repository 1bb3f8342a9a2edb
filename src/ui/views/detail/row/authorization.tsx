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
  const subjectClass = useSubjectClass()
  return (
    <li>
      <small>{heading}</small>
      <ObjectShape
        kind={kind}
        name={match?.[0] ?? ''}
        isWaiting={match === null}
        className={classNames('admission-object', subjectClass(kind.toLowerCase()))}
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
  const subjectClass = useSubjectClass()
  const accessReview = useView(({ views }) => views.permissions)
  if (accessReview == null) return null
  const { user, verb, resource, namespace, role, binding, isAllowed } = accessReview
  const decision = isAllowed ? { tone: 'ok', text: texts.allowed } : { tone: 'bad', text: FORBIDDEN }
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
        className={classNames('admission-decision', subjectClass('authorization'))}
        data-tone={isAllowed === null ? undefined : decision.tone}
      >
        <b className="admission-large">{isAllowed === null ? '…' : decision.text}</b>
      </li>
    </ol>
  )
}
