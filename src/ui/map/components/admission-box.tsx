// Shows how kube-apiserver authorizes a request: who asks for what, whether a Role allows it, whether a RoleBinding gives them a
// Role, and the answer.

import './admission-box.css'
import type { NodeProps } from '@xyflow/react'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'

interface StepProps {
  readonly asks: string
  /** The kind of the object that may allow the request. */
  readonly kind: string
  /** The object's name and content. Null: there is no such object. */
  readonly found: readonly [name: string, says: string] | null
  readonly missing: string
}

const Step = ({ asks, kind, found, missing }: StepProps) => (
  <li className={found === null ? 'is-no' : 'is-yes'}>
    <b>{found === null ? '✕' : '✓'}</b>
    <small>{asks}</small>
    {found === null ? (
      <span>
        <strong className="admission-box-kind">{kind}</strong>
        <em>{missing}</em>
      </span>
    ) : (
      <span>
        <strong>
          {kind} {found[0]}
        </strong>
        <code>{found[1]}</code>
      </span>
    )}
  </li>
)

/** The status that kubectl prints. */
const FORBIDDEN = 'Forbidden'

export function AdmissionBox(_: NodeProps) {
  const texts = useTexts().stage.admission
  const asked = useView(({ views }) => views.permissions)
  if (asked == null) return null
  const { user, verb, resource, namespace, role, binding, isAllowed } = asked
  return (
    <ol className="admission-box">
      <li className="admission-box-asks">
        <strong>{user}</strong>
        <span>{texts.asks(verb, resource)}</span>
        <small>{texts.place(namespace)}</small>
      </li>
      <Step
        asks={texts.what}
        kind="Role"
        found={role === null ? null : [role.name, `${role.verbs.join(', ')} ${resource}`]}
        missing={texts.noRole(namespace)}
      />
      <Step
        asks={texts.who}
        kind="RoleBinding"
        found={binding === null ? null : [binding, user]}
        missing={texts.noBinding(namespace, user)}
      />
      <li className={`admission-box-answer${isAllowed === null ? '' : isAllowed ? ' is-yes' : ' is-no'}`}>
        <strong>{isAllowed === null ? '…' : isAllowed ? texts.allowed : FORBIDDEN}</strong>
      </li>
    </ol>
  )
}
