// Buttons that start visits, one for each Service.

import { isReaders } from '../../cluster-state/system-pods.ts'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { sendRequests, stopRequests } from '../../store/strike.ts'
import { useView } from '../../store/view.ts'

export function Visitors() {
  const { visits: texts } = useLateTexts()
  const workloads = useView(({ stage }) => stage.workloads)
  const visited = useView(({ views }) => views.visits?.services)
  const services = Object.values(workloads).filter((one) => one.kind === 'Service' && isReaders(one))
  if (services.length === 0) return <p className="traffic-visitors">{texts.noService}</p>
  return (
    <p className="traffic-visitors" data-acts>
      {services.map(({ key, namespace, name }) => {
        const service = `${namespace}/${name}`
        const isVisited = (visited?.[service]?.perSecond ?? 0) > 0
        return (
          <button
            key={key}
            type="button"
            className="framed"
            onClick={() => void (isVisited ? stopRequests(service) : sendRequests({ service }))}
          >
            {isVisited ? texts.stopTo(name) : texts.sendTo(name)}
          </button>
        )
      })}
    </p>
  )
}
