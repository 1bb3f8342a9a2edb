// The grid with one row: the nodes with their Pods side by side, and one Service beneath them. Docker's machine stands beside the
// cluster. The band opens for what the step names: the records of each node, a quota, or an authorization.

import './row.css'
import { lazy, Suspense } from 'react'
import { isOfDocker, requestedIn } from '../../service-requests/entrances.ts'
import { useView } from '../../store/view.ts'
import { Band, WaitingPods } from '../frame/band.tsx'
import { useHosts, useLook, usePods } from '../frame/cast.ts'
import { Frame } from '../frame/frame.tsx'
import { Machine, Machines } from '../frame/machines.tsx'
import { PodChips, PodSeats } from '../frame/pods.tsx'
import { useRoom } from '../frame/room.ts'
import { useCloseUpTexts } from '../texts.ts'
import { NodeRecords } from './node-records.tsx'

const Authorization = lazy(async () => ({ default: (await import('./authorization.tsx')).Authorization }))
const Quota = lazy(async () => ({ default: (await import('./quota.tsx')).Quota }))

const OF_ADMISSION = ['permissions', 'quota']

/** Docker's machine has this share of the width, as in the style sheet. */
const DOCKER_SHARE = 0.23

export function Row() {
  const look = useLook()
  const [docker] = useHosts('docker')
  const service = useView((view) => requestedIn(view).find((name) => isOfDocker(view, name)) ?? null)
  const isAlone = look.length > 0 && look.every((name) => name.split('/')[0] === docker)
  const beside =
    docker === undefined ? undefined : { picture: <Docker host={docker} isAlone={isAlone} />, service }
  return (
    <Frame band={isAlone ? null : <RowBand look={look} />} beside={beside} isAboutClients>
      {isAlone ? null : look.some((name) => OF_ADMISSION.includes(name)) ? (
        <QuietNodes />
      ) : (
        <Nodes share={docker === undefined ? 1 : 1 - DOCKER_SHARE} />
      )}
    </Frame>
  )
}

function RowBand({ look }: { readonly look: readonly string[] }) {
  const hasQuota = useView(({ stage }) =>
    Object.values(stage.workloads).some(({ maxPods }) => maxPods !== undefined),
  )
  if (look.includes('records'))
    return (
      <Band aside={<WaitingPods />}>
        <NodeRecords />
      </Band>
    )
  const Opened = look.includes('permissions')
    ? Authorization
    : look.includes('quota') && hasQuota
      ? Quota
      : null
  return Opened === null ? (
    <Band />
  ) : (
    <Band aside={<WaitingPods />}>
      <Suspense fallback={null}>
        <Opened />
      </Suspense>
    </Band>
  )
}

/** While the band is the subject. */
function QuietNodes() {
  const pods = usePods()
  return <Machines>{(host) => <PodChips pods={pods.filter(({ node }) => node === host)} />}</Machines>
}

/** @param share of the picture's width */
function Nodes({ share }: { readonly share: number }) {
  const pods = usePods()
  const width = (useRoom().width * share) / useHosts('node').length - 1
  // The lesson has read ahead, so the seats are made before anything moves.
  const seats = useView(({ lesson }) => (lesson?.away === false ? lesson.seats : 1))
  return (
    <Machines hasHeartbeats>
      {(host) => (
        <PodSeats
          pods={pods.filter(({ node }) => node === host)}
          width={width}
          seats={width < 12 ? 1 : seats}
        />
      )}
    </Machines>
  )
}

function Docker({ host, isAlone }: { readonly host: string; readonly isAlone: boolean }) {
  const texts = useCloseUpTexts().docker
  const pods = usePods().filter(({ node }) => node === host)
  const { width } = useRoom()
  return (
    <>
      <p className="docker-title">
        <strong>{texts.title}</strong> <span>{texts.gloss}</span>
      </p>
      <div className="docker-side">
        <div className="uplink" />
        <Machine host={host}>
          <PodSeats pods={pods} width={isAlone ? width / 2 : width * DOCKER_SHARE - 1} />
        </Machine>
      </div>
    </>
  )
}
