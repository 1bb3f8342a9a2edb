// The inside of a Pod that is the subject of a step: its containers, their shared volumes, their one network, and the pause
// container that holds the network. The chart shows the lifetimes of pause and of each container.

import './open-pod.css'
import type { NodeProps } from '@xyflow/react'
import { Fragment } from 'react'
import type { ContainerView, PodView } from '../../../session/protocol/views.ts'
import { breakable } from '../../design/breakable.tsx'
import { useLateTexts, useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import type { ProcessNode } from '../components/edge-handles.tsx'

const PAUSE = 'pause'
const LOCALHOST = 'localhost'

interface FaceProps {
  readonly pod: PodView
  readonly name: string
  /** Its state in words. Null: it runs, and all is well. */
  readonly says: string | null
  /** True: it has only its name and its state, and another layer draws its inside. */
  readonly isFrame: boolean
}

export function OpenPodFace({ pod, name, says, isFrame }: FaceProps) {
  const texts = useLateTexts().podInside
  const kind = useTexts().stage.podKind
  const { containers, sandbox, sandboxIp } = pod
  const volumes = [...new Set(containers.flatMap(({ mounts = [] }) => mounts.map((mount) => mount.name)))]
  const head = (
    <span className="open-head">
      <strong>{name}</strong>
      <span>{kind}</span>
      {says === null ? null : <small className="pod-says">{says}</small>}
    </span>
  )
  if (isFrame) return head
  return (
    <>
      {head}
      <span className="open-containers">
        {containers.map((container, index) => (
          <Fragment key={container.name}>
            <Container container={container} />
            {index > 0 || volumes.length === 0 ? null : (
              <span className={`open-volumes${containers.length > 1 ? ' is-between' : ''}`}>
                {volumes.map((volume) => (
                  <span key={volume}>
                    <small>{texts.volume}</small>
                    <b>{volume}</b>
                  </span>
                ))}
              </span>
            )}
          </Fragment>
        ))}
      </span>
      <span className={`open-network is-${sandbox}`}>
        {containers.length > 1 ? <code>{LOCALHOST}</code> : null}
      </span>
      <span className={`open-pause is-${sandbox}`}>
        <span>
          <b>{PAUSE}</b>
          {sandbox === 'networked' ? <span className="open-holds">{texts.holds}</span> : null}
        </span>
        <code>{sandbox === 'absent' ? texts.notThere : (sandboxIp ?? texts.noAddress)}</code>
      </span>
    </>
  )
}

export function Container({ container }: { readonly container: ContainerView }) {
  const texts = useLateTexts().inspector
  const { name, image, state, exitCode, restarts, mounts = [] } = container
  const hasFailed = state === 'exited' && (exitCode ?? 0) !== 0
  return (
    <span className={`open-container is-${hasFailed ? 'failed' : state}`}>
      <b>{name}</b>
      <span className="open-image">{image}</span>
      {state === 'running' ? null : (
        <em>{hasFailed ? texts.exitCode(exitCode ?? 0) : texts.containerStates[state]}</em>
      )}
      {restarts > 0 ? <em>↻ {texts.restarts(restarts)}</em> : null}
      {mounts.map(({ path }) => (
        <code key={path}>{breakable(path.split(/(?=\/)/))}</code>
      ))}
    </span>
  )
}

/** A young Pod's lifetimes don't fill the chart. */
const MIN_SPAN = 4_000_000
/** A lifetime that has just begun ends before the chart's right edge. */
const HEADROOM = 1.06

/** Its node's id is the Pod's `namespace/name`. */
export function LifetimesChart({ data: { id } }: NodeProps<ProcessNode>) {
  const pod = useView(({ stage }) =>
    Object.values(stage.pods).find((one) => `${one.namespace}/${one.name}` === id),
  )
  const now = useView(({ clock }) => clock.now)
  if (pod === undefined) return null
  const from = pod.sandboxLife[0] ?? now
  const share = (micros: number): string =>
    `${((micros / Math.max(MIN_SPAN, (now - from) * HEADROOM)) * 100).toFixed(2)}%`
  const rows = [{ name: PAUSE, lives: pod.sandboxLife }, ...pod.containers]
  return (
    <div className="lives" aria-hidden="true">
      {rows.map(({ name, lives }) => (
        <div key={name}>
          <span>{name}</span>
          <i>
            {lives.map((start, index) =>
              index % 2 === 1 || start < from ? null : (
                <b
                  key={start}
                  className={lives[index + 1] === undefined ? '' : 'is-over'}
                  style={{ left: share(start - from), width: share((lives[index + 1] ?? now) - start) }}
                />
              ),
            )}
          </i>
        </div>
      ))}
    </div>
  )
}
