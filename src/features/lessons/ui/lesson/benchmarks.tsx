// Compares the time of one task in differently built clusters. Each has a bar that grows while the cluster works.
import './benchmarks.css'
import type { BenchmarkView } from '../../../../session/protocol/views.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { useLateTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { call } from '../../../../ui/store/host.ts'
import { useAnswer } from '../../../../ui/store/use-answer.ts'

// Other code reports a lost host.
const ask = (): Promise<readonly BenchmarkView[] | null> => call('benchmarks').catch(() => null)
const isPartial = (benchmarks: readonly BenchmarkView[] | null): boolean =>
  benchmarks?.some(({ isOver }) => !isOver) ?? false

export function Benchmarks() {
  const texts = useLateTexts().serviceRequests.benchmarks
  const translated = useTranslated()
  const benchmarks = useAnswer({ ask, pauseMillis: 10, isPartial }) ?? []
  const longest = Math.max(1, ...benchmarks.map(({ micros }) => micros))
  return (
    <table className="proof proof-benchmarks">
      <caption>
        <WholeWords>{texts.caption}</WholeWords>
      </caption>
      <thead>
        <tr>
          <th scope="col">{texts.cluster}</th>
          <th scope="col">{texts.took}</th>
          <th scope="col">{texts.writes}</th>
        </tr>
      </thead>
      <tbody>
        {benchmarks.map(({ label, micros, writes, isOver }) => (
          <tr key={label.en}>
            <th scope="row">{translated(label)}</th>
            <td>
              <i
                className="proof-benchmark-bar"
                style={{ width: `${(micros / longest) * 100}%` }}
                data-over={isOver}
              />
              {isOver ? texts.seconds(micros / 1_000_000) : texts.running}
            </td>
            <td>{isOver ? Math.round(writes / (micros / 1_000_000)) : ''}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
