// The button that cuts a node's power, or turns it on again. The lab shows it on each node that has room for it. Elsewhere it
// appears under the pointer. With the keyboard, the node's menu does the same.

import { useTexts } from '../../i18n/use-texts.ts'
import { restore, strike } from '../../store/strike.ts'
import { useIsLab } from '../../store/use-is-lab.ts'
import { useView } from '../../store/view.ts'
import { useFaultWords } from '../menu/fault-words.ts'

export function PowerButton({ host }: { readonly host: string }) {
  const texts = useTexts().stage
  const words = useFaultWords('host-down')
  const isLab = useIsLab()
  const isAway = useView(({ lesson }) => lesson?.away === true)
  const isUp = useView(({ stage }) => stage.hosts[host]?.up === true)
  const cut = useView(
    ({ stage }) =>
      Object.values(stage.faults).find(({ fault, target }) => fault === 'host-down' && target === host)?.id,
  )
  if (words === undefined || !(isLab || isAway) || (!isUp && cut === undefined)) return null
  return (
    <button
      type="button"
      tabIndex={-1}
      data-steady
      className="power"
      data-lab={isLab || undefined}
      aria-label={isUp ? words.does(host) : (words.heals(host) ?? texts.powerOn)}
      // The second click of a double click would do it once more.
      onClick={({ detail }) => {
        if (detail < 2) void (cut === undefined ? strike({ fault: 'host-down', target: host }) : restore(cut))
      }}
    >
      {isUp ? words.act : texts.powerOn}
    </button>
  )
}
