// The Gateway API view. The control plane bar holds the three kinds of object, each under the role that owns
// it. Below it, requests travel from the Gateway's address through the proxy to the Services.

import './routes.css'
import type {
  GatewayObjectView,
  RouteBackendView,
  RoutesDetail,
} from '../../../../session/protocol/application-details.ts'
import { classNames } from '../../../design/class-names.ts'
import { podSlotAnchor } from '../../../drawing/service-requests/branches.ts'
import { KindIcon } from '../../../drawing/shapes/kind-icon.tsx'
import { ServiceCardContent } from '../../../drawing/shapes/service-card.tsx'
import { ClientShape, ObjectShape, ServiceShape } from '../../../drawing/shapes/shapes.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { Band } from '../frame/band.tsx'
import { Frame } from '../frame/frame.tsx'
import type { Link } from '../frame/links.tsx'
import { podIdOf, usePods } from '../frame/participants.ts'
import { Pod, PodChips } from '../frame/pods.tsx'
import { useApplicationDetail } from '../frame/use-application-detail.ts'
import { useFigureViewport } from '../frame/viewport.ts'
import { detailViewTexts } from '../texts.ts'

/** In em. */
const FIGURE = { width: 62, height: 32, hasStrip: false }
const PROXY_WIDTH = { default: 14, narrow: 13 }
/** More items than these would be unreadable. */
const DISPLAY_LIMITS = { objects: 2, conditions: 2, backends: 3, requests: 20 }
const CLIENTS_ANCHOR = 'gateway-clients'
const PROXY_ANCHOR = 'gateway-proxy'

const backendAnchor = ({ key }: RouteBackendView): string => `backend ${key}`

function buildLinks({ gateways, routes, address, backends }: RoutesDetail): readonly Link[] {
  const references = [...gateways, ...routes].flatMap(({ key, parents, conditions }) => {
    const isRejected = conditions.some(({ type, isTrue }) => type === 'Accepted' && !isTrue)
    return parents.map(
      (parent): Link => ({
        from: `object ${key}`,
        to: `object ${parent}`,
        appearance: isRejected ? 'broken' : 'names',
      }),
    )
  })
  if (address === null) return references
  return [
    ...references,
    { from: CLIENTS_ANCHOR, to: PROXY_ANCHOR, appearance: 'calls' },
    ...backends
      .filter(({ shares }) => shares.some(({ percent }) => percent > 0))
      .map(
        (backend): Link => ({
          from: PROXY_ANCHOR,
          to: backendAnchor(backend),
          appearance: backend.exists ? 'calls' : 'broken',
        }),
      ),
  ]
}

export function Routes() {
  const texts = useTexts(detailViewTexts).routes
  const detail = useApplicationDetail('routes')
  if (detail === null) return null
  return (
    <Frame
      figure={FIGURE}
      drawsRequests
      links={() => buildLinks(detail)}
      band={
        <Band aside={null}>
          <div className="gateway-roles">
            <OwnedObjects owner={texts.provider} kind="GatewayClass" objects={detail.classes} />
            <OwnedObjects owner={texts.operator} kind="Gateway" objects={detail.gateways} />
            <OwnedObjects owner={texts.developer} kind="HTTPRoute" objects={detail.routes} />
          </div>
        </Band>
      }
    >
      <RequestPath detail={detail} />
    </Frame>
  )
}

interface OwnedObjectsProps {
  readonly owner: string
  readonly kind: string
  readonly objects: readonly GatewayObjectView[]
}

function OwnedObjects({ owner, kind, objects }: OwnedObjectsProps) {
  const texts = useTexts(detailViewTexts).routes
  const subjectClass = useSubjectClass()
  return (
    <div className="gateway-role" data-several={objects.length > 1}>
      <b className="gateway-owner">{owner}</b>
      {objects.length === 0 ? (
        <ObjectShape kind={kind} isWaiting className="gateway-object">
          {texts.notCreated}
        </ObjectShape>
      ) : null}
      {objects.slice(0, DISPLAY_LIMITS.objects).map(({ key, name, namespace, fields, conditions }) => (
        <ObjectShape
          key={key}
          item={{ subject: { kind: 'object', key }, name: `${kind} ${name}` }}
          kind={kind}
          name={namespace === '' ? name : `${namespace}/${name}`}
          className={classNames('gateway-object', subjectClass(kind.toLowerCase(), name))}
        >
          {fields.map(([field, value]) => (
            <span key={field} className="gateway-field">
              <code>{field}:</code> <b>{value}</b>
            </span>
          ))}
          <span className="gateway-conditions">
            {conditions.length === 0 ? <b data-tone="now">{texts.noStatus}</b> : null}
            {conditions.slice(0, DISPLAY_LIMITS.conditions).map(({ type, isTrue, reason }) => (
              <b key={type} data-tone={isTrue ? 'ok' : 'bad'}>
                {isTrue ? `✓ ${type}` : `✕ ${type}: ${reason}`}
              </b>
            ))}
          </span>
        </ObjectShape>
      ))}
    </div>
  )
}

function RequestPath({ detail: { proxyUid, address, backends } }: { readonly detail: RoutesDetail }) {
  const texts = useTexts(detailViewTexts).routes
  const { isNarrow } = useFigureViewport()
  const proxy = usePods().find(({ uid }) => uid === proxyUid)
  return (
    <div className="gateway-path">
      <p className="gateway-clients" data-anchor={CLIENTS_ANCHOR}>
        <b>
          <KindIcon kind="Client" /> {texts.clients}
        </b>
        <span>{address && texts.destination(address)}</span>
      </p>
      <div className="gateway-proxy" data-anchor={PROXY_ANCHOR}>
        {proxy === undefined ? null : (
          <div data-anchor={podSlotAnchor(podIdOf(proxy))}>
            <Pod pod={proxy} size="M" width={PROXY_WIDTH[isNarrow ? 'narrow' : 'default']} />
          </div>
        )}
      </div>
      <div className="gateway-backends">
        {backends.slice(0, DISPLAY_LIMITS.backends).map((backend) => (
          <Backend key={backend.key} backend={backend} />
        ))}
      </div>
    </div>
  )
}

function Backend({ backend }: { readonly backend: RouteBackendView }) {
  const texts = useTexts(detailViewTexts).routes
  const subjectClass = useSubjectClass()
  const { name, exists, podUids, readyCount, shares, requestCount } = backend
  const pods = usePods().filter(({ uid }) => podUids.includes(uid))
  const requestNumbers = Array.from(
    { length: Math.min(requestCount, DISPLAY_LIMITS.requests) },
    (_, index) => index,
  )
  return (
    <div className="gateway-backend">
      <div data-anchor={backendAnchor(backend)}>
        <ServiceShape
          appearance={readyCount > 0 ? 'answers' : 'down'}
          size="medium"
          className={classNames('service-card gateway-service', subjectClass('service', name))}
        >
          <ServiceCardContent
            name={name}
            status={exists ? texts.endpoints(readyCount) : texts.notFound}
            size="S"
          >
            {shares.length === 0 ? <span>{texts.noRoute}</span> : null}
            {shares.map(({ address, percent }) => (
              <span key={`${address} ${percent}`}>
                <b className="gateway-share">{percent}%</b> <code>{address}</code>
              </span>
            ))}
          </ServiceCardContent>
        </ServiceShape>
      </div>
      <div data-anchor={pods[0] && podSlotAnchor(podIdOf(pods[0]))}>
        <PodChips pods={pods} />
        <p className="gateway-requests">
          {requestCount > 0 ? <b>{texts.requests(requestCount)}</b> : null}
          {requestNumbers.map((number) => (
            <ClientShape key={number} appearance="served" size="small" />
          ))}
        </p>
      </div>
    </div>
  )
}
