// The cluster for the narrator's tests.
import type { Narration, NarrationCard, NarrationLine } from '../../../protocol/views.ts'
import type { Step as PlainStep } from '../../testing/lab.ts'
import { Lab as PlainLab } from '../../testing/lab.ts'
import { narrate } from '../narrate.ts'

export type Step = Exclude<PlainStep, (lab: PlainLab) => void> | ((lab: Lab) => void)

export class Lab extends PlainLab {
  override try(...steps: readonly Step[]): void {
    super.try(...(steps as readonly PlainStep[]))
  }

  override do(step: Step): void {
    super.do(step as PlainStep)
  }

  /** The narration at the cursor. Waits for the whole future, or until `isEnough` returns true. */
  narration(isEnough: (narration: Narration) => boolean = () => false): Narration {
    for (;;) {
      const narration = narrate(this.session)
      if (narration.complete || isEnough(narration)) return narration
    }
  }

  /** The cards of this trial. */
  cards(isEnough: (cards: readonly NarrationCard[]) => boolean = () => false): readonly NarrationCard[] {
    const own = ({ cards }: Narration) => cards.filter(({ at }) => at > this.base)
    return own(this.narration((narration) => isEnough(own(narration))))
  }

  /** The headlines of the cards of this trial that tell or announce something. */
  cardsThatSay(pattern: RegExp): readonly string[] {
    return this.cards().flatMap((card) => (pattern.test(textOf(card)) ? [card.act.en] : []))
  }

  /** The headlines of the cards that have told something as a result of their act alone, without naming a second one. */
  cardsThatClaim(pattern: RegExp): readonly string[] {
    return this.cards().flatMap(({ act, lines }) =>
      lines.some(({ text, after }) => after === undefined && pattern.test(text.en)) ? [act.en] : [],
    )
  }
}

/** The English text of a card: its act, the past, and the future. */
export const textOf = ({ act, lines, next }: NarrationCard): string =>
  [
    act.en,
    ...lines.map((line) => `  ${saying(line)}`),
    ...next.map((line) => `  next: ${saying(line)}`),
  ].join('\n')

/** The English text of a line, with its second act. */
export const saying = ({ after, text }: NarrationLine): string =>
  after === undefined ? text.en : `After “${after.act.en}”: ${text.en}`
