// Suggestions for the user, as buttons that name their effect. A button for a command shows the command line.

import type { Suggestion } from '../../protocol/views.ts'
import { CommandLine } from '../design/command-line.tsx'
import { WholeWords } from '../design/whole-words.tsx'
import type { Catalogue } from '../i18n/catalogue.ts'
import { reasonOf } from '../i18n/reason-of.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { useFaultWords } from '../stage/menu/fault-words.ts'
import { request } from '../store/host.ts'
import { useMode } from '../store/mode.ts'
import { notify } from '../store/notices.ts'
import { runCommand, tellsOnly } from '../store/run-command.ts'
import { addNode, sendRequests, stopRequests, strike } from '../store/strike.ts'
import { useView } from '../store/view.ts'

interface Words extends Readonly<Catalogue['narrator']> {
  /** The same words as on the button of the fault. */
  readonly cutPower: (target: string) => string
}

const LABELS: Readonly<Record<Suggestion['id'], (texts: Words, thing: string, number: number) => string>> = {
  again: ({ again }, name) => again(name),
  reopen: ({ reopen }, name) => reopen(name),
  select: ({ select }, name) => select(name),
  port: ({ port }, name) => port(name),
  anew: ({ anew }, name) => anew(name),
  leave: ({ leave }, name) => leave(name),
  run: ({ run }) => run,
  own: ({ ownPods }) => ownPods,
  power: ({ cutPower }, node) => cutPower(node),
  delete: ({ deletePod }) => deletePod,
  scale: ({ scale }, name, replicas) => scale(name, replicas),
  expose: ({ expose }) => expose,
  visits: ({ visits }, name) => visits(name),
  image: ({ badImage }) => badImage,
  node: ({ addNode: add }) => add,
  scheduler: ({ stopScheduler }) => stopScheduler,
  member: ({ cutPower, leaderOfEtcd }, member) => cutPower(leaderOfEtcd(member)),
}

/** @param isAnew visitors are there already, and have an old address */
async function visit(does: Extract<Suggestion['does'], { visits: string }>, isAnew: boolean): Promise<void> {
  const { visits: service, stop = false, from = 0 } = does
  if (stop || isAnew) await stopRequests(service)
  if (stop) return
  // Nobody can skip the time of a cluster that others use.
  if (from > useView.getState().clock.now && !useMode.getState().attached) request('seek', { at: from })
  await sendRequests({ service })
}

function perform({ id, does }: Suggestion): void {
  if ('fault' in does) void strike(does.fault)
  else if ('adds' in does) void addNode()
  else if ('visits' in does) void visit(does, id === 'anew')
  else runCommand(does.line, {}).catch((error: unknown) => notify(reasonOf(error)))
}

export function SuggestionButton({ suggestion }: { readonly suggestion: Suggestion }) {
  const texts = useTexts().narrator
  const cutPower = useFaultWords('host-down')?.does ?? String
  const { id, thing = '', number = 0, does } = suggestion
  return (
    <button
      type="button"
      data-acts
      data-tells={('line' in does && tellsOnly(does.line)) || undefined}
      onClick={() => perform(suggestion)}
    >
      <WholeWords>{LABELS[id]({ ...texts, cutPower }, thing, number)}</WholeWords>
      {'line' in does ? <CommandLine line={does.line} /> : null}
    </button>
  )
}

interface SuggestionListProps {
  readonly title: string
  readonly suggestions: readonly Suggestion[]
}

export function SuggestionList({ title, suggestions }: SuggestionListProps) {
  if (suggestions.length === 0) return null
  return (
    <section className="narrator-try">
      <h3>{title}</h3>
      <ul>
        {suggestions.map((suggestion) => (
          <li key={suggestion.id}>
            <SuggestionButton suggestion={suggestion} />
          </li>
        ))}
      </ul>
    </section>
  )
}
