import { formatTime } from '../diagram/draw-texts.ts';
import { NONE } from '../run/event-links.ts';
import type { RuleState } from '../run/rule-checks.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import type { RuleSummary } from '../run-document.ts';
import { button, html } from './dom.ts';
import { rememberFold, type PanelMemory } from './panel-memory.ts';

type Checked = { readonly state: RuleState };

/** Sorts the broken rule first, followed by the most recently checked rules. */
const compareChecks = ({ state: a }: Checked, { state: b }: Checked): number =>
  Number(b.isBroken) - Number(a.isBroken) || b.checked - a.checked;

/** Shows the status of each rule as a strip of indicators, with an expandable list of details. */
export class RulesPanel {
  readonly element: HTMLElement;
  readonly #rules: readonly RuleSummary[];
  readonly #viewerState: ViewerState;
  readonly #onSelect: () => void;
  readonly #marks: readonly HTMLElement[];
  readonly #sum = html('summary');
  readonly #list = html('ul');
  readonly #details = html('details', {}, this.#sum, this.#list);

  constructor(
    rules: readonly RuleSummary[],
    viewerState: ViewerState,
    panels: PanelMemory,
    onSelect: () => void,
  ) {
    this.#rules = rules;
    this.#viewerState = viewerState;
    this.#onSelect = onSelect;
    this.#marks = rules.map(() => html('i'));
    const strip = html('div', { class: 'strip', 'aria-hidden': 'true' }, ...this.#marks);
    this.element = html(
      'div',
      { class: 'rules' },
      strip,
      rememberFold(this.#details, 'rules', panels),
    );
    this.#details.addEventListener('toggle', () => this.update());
  }

  #describeCheck({ checked, isBroken }: RuleState): string {
    const at = this.#viewerState.run.moments[checked]?.event.at;
    if (at === undefined) return 'not checked yet';
    return `${isBroken ? 'broken' : 'held'} at ${formatTime(at)} ms`;
  }

  #styleOf({ checked, isBroken }: RuleState): string {
    if (isBroken) return 'broken';
    if (checked === NONE) return 'unchecked';
    return this.#viewerState.isSelected(checked) ? 'checked-now' : 'held';
  }

  update(): void {
    const states = this.#rules.map(({ id, sentence }) => {
      const state = this.#viewerState.stateOfRule(id);
      return { id, sentence, state, style: this.#styleOf(state), text: this.#describeCheck(state) };
    });
    const count = (style: string): number => states.filter((one) => one.style === style).length;
    for (const [i, { id, sentence, style, text }] of states.entries()) {
      const mark = this.#marks[i];
      if (mark && mark.className !== style) mark.className = style;
      if (mark) mark.title = `${id}: ${sentence} (${text})`;
    }
    const counts = [
      `${count('broken')} broken`,
      `${count('checked-now')} held at this event`,
      `${count('held')} held when last checked`,
      `${count('unchecked')} not checked yet`,
    ];
    this.#sum.textContent = counts.filter((text) => !text.startsWith('0 ')).join(', ');
    if (!this.#details.open) return;
    this.#list.replaceChildren(
      ...states.toSorted(compareChecks).map(({ id, sentence, state, style, text }) => {
        const select = button(id, () => this.#select(state), { class: style, title: sentence });
        return html('li', {}, select, ` ${text}`);
      }),
    );
  }

  #select({ checked }: RuleState): void {
    if (checked === NONE) return;
    this.#viewerState.showMoment(checked);
    this.#onSelect();
  }
}
