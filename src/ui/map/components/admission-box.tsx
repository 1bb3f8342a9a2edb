// kube-apiserver's judgement of a request: who asks for what, whether a Role allows that, whether a RoleBinding gives a Role to
// them, and the answer.

import './admission-box.css'
import type { NodeProps } from '@xyflow/react'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'

interface StepProps {
  readonly asks: string
  /** The kind of the record that may say yes. */
  readonly kind: string
  /** Its name, and what it says. Null: there is none. */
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
