// Draws what the Pods of the machines in close-up hold: their variables and files beside the records that they come from, and
// each volume where it lies. A solid link holds all the time; a dotted one was used once, when the container started.

import './contents.css'
import { Fragment } from 'react'
import { Files, Setting } from '../../contents/values.tsx'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import type { Layout } from '../layout/scene.ts'
import { Container } from '../pods/open-pod.tsx'
import { namesOf, PodCard } from '../pods/pods.tsx'
import { Box } from './box.tsx'
import type { OpenedPod } from './contents-places.ts'
import { placeContents } from './contents-places.ts'
import { Papers } from './papers.tsx'

/** A place on the Map has room for so many files. */
const MAX_FILES = 2

/** The link to a narrower setting would cross the word beside the container's name. */
const WITH_KIND = 240

export function ContentsLayer({ layout }: { readonly layout: Layout }) {
  const texts = useLateTexts().contents
  const all = Object.values(useView(({ stage }) => stage.pods))
  const contents = useView(({ views }) => views.contents)
  if (contents === undefined) return null
  const { papers, pods, disks, links } = placeContents(layout, all, contents)
  return (
    <div className="pods contents">
      {pods.map((opened) => (
        <Pod key={opened.pod.uid} opened={opened} />
      ))}
      <svg width="1" height="1" aria-hidden="true">
        {links.map(({ key, look, points }) => (
          <path
            key={key}
            className={`is-${look}`}
            d={`M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`}
          />
        ))}
      </svg>
      {disks.map(({ volume: { id, node, files }, root, rect, inside }) => (
        <Fragment key={id}>
          <Box rect={rect} className="cylinder is-of-node">
            <b>{texts.disk}</b> <span>{node}</span>
          </Box>
          <Box rect={inside} className="is-held">
            <Files files={files} place={texts.onNode(node)} root={root} most={MAX_FILES} />
          </Box>
        </Fragment>
      ))}
      <Papers papers={papers} contents={contents} pods={all} />
    </div>
  )
}

function Pod({ opened: { pod, rect, containers, emptyDirs } }: { readonly opened: OpenedPod }) {
  const texts = useLateTexts().contents
  const isDark = useView(({ stage }) => stage.hosts[pod.node ?? '']?.up === false)
  return (
    <>
      <PodCard
        pod={pod}
        place={{ rect, shape: 'open', port: rect }}
        names={namesOf(pod)}
        hasPort={false}
        isOther={false}
        isServing={false}
        isBesideOpened={false}
        isFrame
      />
      {containers.map(({ container, rect: box, settings, own }) => (
        <Fragment key={container.name}>
          <Box rect={box} className={isDark ? 'is-dark' : ''}>
            <Container
              container={{
                ...container,
                image: (settings[0]?.rect.width ?? WITH_KIND) < WITH_KIND ? '' : texts.container,
                mounts: [],
              }}
            />
          </Box>
          {settings.map(({ setting, rect: tile }) => (
            <Box key={setting.name} rect={tile} className="is-held">
              <Setting setting={setting} />
            </Box>
          ))}
          {own === null ? null : (
            <Box rect={own.rect} className="is-held">
              <Files files={own.files} place={texts.inContainer(container.name)} most={MAX_FILES} />
            </Box>
          )}
        </Fragment>
      ))}
      {emptyDirs.map(({ volume: { name, path, files }, rect: box, inside }) => (
        <Fragment key={name}>
          <Box rect={box} className="cylinder">
            <b>{texts.emptyDir}</b> <span>{name}</span>
          </Box>
          <Box rect={inside} className="is-held">
            <Files files={files ?? []} place={texts.inPod(name)} root={path} most={MAX_FILES} />
          </Box>
        </Fragment>
      ))}
    </>
  )
}
