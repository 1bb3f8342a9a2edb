// Renders a monolith on the Docker host next to the cluster. It is a single container, so its modules are
// only labels and always run or stop together.

import { classNames } from '../../design/class-names.ts'
import { useNodeAccessibleName } from '../../drawing/cluster-state/node-description.ts'
import { describePodState } from '../../drawing/cluster-state/pod-description.ts'
import { DiagramItem } from '../../drawing/diagram/diagram-item.tsx'
import { NodePlate, NodeTitle } from '../../drawing/shapes/node-plate.tsx'
import { NodeShape, PodShape } from '../../drawing/shapes/shapes.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { toBoxStyle, units } from './box-style.ts'
import { ClientsLabel } from './clients-label.tsx'
import { CLIENTS_HEIGHT } from './layout/docker-side.ts'
import type { DockerSide } from './layout/grid.ts'
import { TEXT_SIZE } from './layout/presets.ts'
import { boldWidth, fitFontSize, pickFittingText } from './layout/text-fit.ts'
import { applicationTexts } from './texts.ts'

const TITLE_SIZE = 17
const HOST_NAME_SIZE = 15
const CONTAINER_PADDING = 16
/** The width of the icon, status dot and padding in a node's header. */
const HEADER_CHROME_WIDTH = 54

export function Monolith({ side }: { readonly side: DockerSide }) {
  const { host, name, box, machine, container, parts } = side
  const texts = useTexts().diagram
  const monolithTexts = useTexts(applicationTexts).monolith
  const pod = useView(({ diagram }) =>
    Object.values(diagram.pods).findLast((candidate) => candidate.isDocker && candidate.name === name),
  )
  const isUp = useView(({ diagram }) => diagram.hosts[host]?.up !== false)
  const hostName = useNodeAccessibleName(host)
  const isCrashLooping = useView(({ application }) => {
    const applicationPods = application?.workloads.flatMap(({ pods }) => pods) ?? []
    return applicationPods.find(({ uid }) => uid === pod?.uid)?.isCrashLooping === true
  })
  const podStatuses = pod === undefined ? [] : describePodState(pod, texts)
  const statuses = isCrashLooping ? [monolithTexts.crashes] : podStatuses
  const appearance = isCrashLooping || pod === undefined ? 'failed' : pod.state.summary
  const tag = pod?.containers[0]?.image.replace(/^.*:/, '') ?? ''
  const lineX = 7
  const lineY = CLIENTS_HEIGHT - 4
  return (
    <div className="grid-side">
      <ClientsLabel
        box={{ ...box, width: box.width - 8, height: lineY }}
        trunk={null}
        includesService={(id) => id.startsWith(`${host}/`)}
      />
      <NodeShape appearance={isUp ? 'up' : 'dark'} style={toBoxStyle(machine)}>
        <NodePlate className="grid-side-plate">
          <DiagramItem subject={{ kind: 'host', name: host }} name={hostName} className="grid-node-name">
            {boldWidth(host, HOST_NAME_SIZE) + HEADER_CHROME_WIDTH <= machine.width ? (
              <NodeTitle name={host} isHealthy={isUp} />
            ) : (
              <strong>{host}</strong>
            )}
          </DiagramItem>
        </NodePlate>
      </NodeShape>
      <i
        className="grid-elbow"
        data-tone={appearance === 'running' ? 'plain' : 'bad'}
        style={toBoxStyle({
          x: lineX,
          y: lineY,
          width: container.x - lineX,
          height: container.y + 24 - lineY,
        })}
      />
      {pod === undefined ? null : (
        <PodShape
          item={{
            subject: { kind: 'pod', uid: pod.uid },
            object: `pods/${pod.namespace}/${pod.name}`,
            name: texts.dockerName(name, statuses.join(', '), texts.onNode(host)),
          }}
          appearance={appearance}
          size="medium"
          isContainer
          className={classNames('grid-monolith', side.isSubject && 'is-subject')}
          style={toBoxStyle(container)}
        >
          <strong
            style={{
              fontSize: units(fitFontSize(name, container.width - CONTAINER_PADDING, TEXT_SIZE, TITLE_SIZE)),
            }}
          >
            {name}
          </strong>
          <small>
            {pickFittingText(
              appearance === 'running' ? [tag] : [`${tag}, ${statuses[0]}`, tag],
              container.width - CONTAINER_PADDING,
              TEXT_SIZE,
            )}
          </small>
          {parts.map((part) => (
            <span key={part.name} className="grid-part" style={toBoxStyle(part.box, container)}>
              <b
                style={{
                  fontSize: units(fitFontSize(part.name, part.box.width - 14, TEXT_SIZE, TITLE_SIZE - 2)),
                }}
              >
                {part.name}
              </b>
              <small>
                {pickFittingText(
                  [appearance === 'failed' ? monolithTexts.stopped : monolithTexts.module],
                  part.box.width - 12,
                  TEXT_SIZE,
                )}
              </small>
            </span>
          ))}
        </PodShape>
      )}
    </div>
  )
}
