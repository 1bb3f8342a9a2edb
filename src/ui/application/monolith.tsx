// A monolith on Docker's machine, beside the grid. Its parts are only labels: it is one container, so they run and stop together.

import { podState } from '../cluster-state/pod-state.ts'
import { podWords } from '../cluster-state/pod-words.ts'
import { DiagramItem } from '../diagram/diagram-item.tsx'
import { useTexts } from '../i18n/use-texts.ts'
import { NodeMark, PodMark } from '../marks/marks.tsx'
import { useView } from '../store/view.ts'
import { ClientsLabel } from './clients-label.tsx'
import type { Side, Size } from './layout/grid.ts'
import { firstFitting, fittingSize } from './layout/names.ts'
import { styleOf, units } from './places.ts'
import { useApplicationTexts } from './texts.ts'

/** Docker counts a start as good once the container has run this long. */
const SETTLED_MICROS = 10_000_000

export function Monolith({ side, size }: { readonly side: Side; readonly size: Size }) {
  const { host, name, box, column, container, parts } = side
  const texts = useTexts().stage
  const own = useApplicationTexts().monolith
  const pod = useView(({ stage }) =>
    Object.values(stage.pods).findLast((one) => one.isDocker && one.name === name),
  )
  const isUp = useView(({ stage }) => stage.hosts[host]?.up !== false)
  const state = pod && podState(pod, isUp)
  const keepsCrashing = useView(({ clock }) => {
    const lives = pod?.containers[0]?.lives ?? []
    return lives.length > 1 && clock.now - (lives.at(-1) ?? 0) < SETTLED_MICROS
  })
  const says = keepsCrashing ? [own.crashes] : state === undefined ? [] : podWords(state, texts)
  const hasFailed = keepsCrashing || state === undefined || state.reality === 'exited' || state.isWrong
  const look = hasFailed ? 'failed' : state.reality === 'running' ? 'running' : 'starting'
  const [textSize, titleSize] = size === 'large' ? [14, 21] : [12, 15]
  const tag = pod?.containers[0]?.image.replace(/^.*:/, '') ?? ''
  const x = (box.x + column.x) / 2 + 2
  return (
    <div className="grid-side">
      <ClientsLabel
        box={{ x: Math.max(4, x - 14), y: 4, width: box.x + box.width - x + 8, height: 36 }}
        trunk={null}
        textSize={textSize}
        isCounted={(id) => id.startsWith(`${host}/`)}
      />
      <NodeMark
        look={isUp ? 'up' : 'dark'}
        className="grid-column grid-node is-whole"
        data-low="true"
        style={styleOf(column)}
      >
        <DiagramItem
          subject={{ kind: 'host', name: host }}
          name={host}
          className="grid-node-name"
          style={{ height: units(32) }}
        >
          <strong style={{ fontSize: units(fittingSize(host, column.width - 16, textSize, 16)) }}>
            {host}
          </strong>
        </DiagramItem>
      </NodeMark>
      <i
        className="grid-elbow"
        data-tone={look === 'running' ? 'plain' : 'bad'}
        style={styleOf({ x, y: 36, width: container.x - x, height: container.y - 14 })}
      />
      {pod === undefined ? null : (
        <PodMark
          item={{
            subject: { kind: 'pod', uid: pod.uid },
            object: `pods/${pod.namespace}/${pod.name}`,
            name: texts.dockerName(name, says.join(', '), texts.onNode(host)),
          }}
          look={look}
          size="medium"
          isContainer
          className="grid-mark is-card is-monolith"
          style={styleOf(container)}
        >
          <strong style={{ fontSize: units(fittingSize(name, container.width - 16, textSize, titleSize)) }}>
            {name}
          </strong>
          <small>
            {firstFitting(
              look === 'running' ? [tag] : [`${tag}, ${says[0]}`, tag],
              container.width - 16,
              textSize,
            )}
          </small>
          {parts.map(({ name: part, box: place }) => (
            <span key={part} className="grid-part" style={styleOf(place, container)}>
              <b style={{ fontSize: units(fittingSize(part, place.width - 16, textSize, titleSize)) }}>
                {part}
              </b>
              <small>
                {firstFitting([look === 'failed' ? own.stopped : own.part], place.width - 16, textSize)}
              </small>
            </span>
          ))}
        </PodMark>
      )}
    </div>
  )
}
