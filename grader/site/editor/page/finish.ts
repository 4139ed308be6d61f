/** The summary shown when the current code passes a whole part, or a lab's required parts. */
import {
  compareWithKnown,
  hasKnownProtocols,
  formatCostTitle,
  formatCostValue,
} from '../../../kit/costs.ts';
import type { GradeHistory, ScenarioPass } from '../../storage/history.ts';
import { nameLab, type EditorContext } from '../text/commands.ts';
import { isLabFinished, isPartFinished } from '../work/passes.ts';
import type { ResultsContext } from './results-context.ts';
import { button, find, html } from './elements.ts';

const COUNTS = [
  ['runs', 'run', 'runs'],
  ['crashes', 'crash', 'crashes'],
  ['partitions', 'partition', 'partitions'],
  ['lost', 'lost message', 'lost messages'],
] as const;

function createCounts(passes: readonly ScenarioPass[]): HTMLElement {
  const items = COUNTS.flatMap(([key, one, many]) => {
    const sum = passes.reduce((all, pass) => all + pass[key], 0);
    const words = ` ${sum === 1 ? one : many}`;
    return sum > 0 ? html('li', {}, html('b', {}, sum.toLocaleString('en')), words) : [];
  });
  return html('ul', { class: 'survived' }, ...items);
}

type Passes = readonly (readonly [scenario: string, pass: ScenarioPass])[];

const createRow = (tag: 'th' | 'td', ...cells: readonly (Node | string)[]): HTMLElement =>
  html('tr', {}, ...cells.map((cell) => html(tag, {}, cell)));

function createComparison({ parts }: EditorContext['lab'], passes: Passes): HTMLElement[] {
  const own = passes.map(([id, { costs }]) => ({
    part: parts.find(({ scenarios }) => scenarios.includes(id))?.id ?? '',
    costs,
  }));
  const { headings, rows } = compareWithKnown(own);
  const lines = rows.map(({ cells, isOwn }) =>
    createRow('td', ...cells.map((cell) => (isOwn ? html('b', {}, cell) : cell))),
  );
  return rows.length === 0 ? [] : [html('table', {}, createRow('th', ...headings), ...lines)];
}

function createCosts(passes: Passes): HTMLElement[] {
  const rows = passes.flatMap(([id, { costs }]) =>
    costs
      .filter((cost) => !hasKnownProtocols(cost))
      .map((cost) => {
        const { value, reference } = cost;
        const look = reference !== undefined && value < reference ? 'green bold' : undefined;
        return createRow(
          'td',
          html('span', {}, formatCostTitle(cost), html('small', { class: 'dim' }, ` ${id}`)),
          html('span', { class: look }, formatCostValue(value)),
          reference === undefined ? '' : formatCostValue(reference),
        );
      }),
  );
  if (rows.length === 0) return [];
  return [html('table', {}, createRow('th', 'Cost (worst seed)', 'yours', 'reference'), ...rows)];
}

type Part = EditorContext['lab']['parts'][number];

const createLink = (href: string, text: string): HTMLElement =>
  html('a', { href, target: '_blank' }, text);

/** A link or a button, or several elements that belong together. An empty value is left out. */
type Way = HTMLElement | HTMLElement[] | '' | undefined;

function listWaysAfterLab({ place, guide, guard }: ResultsContext, history: GradeHistory): Way[] {
  const { lab, labs, pages } = place;
  const debrief = pages[`solutions/${lab.folder}/DEBRIEF.md`]?.file;
  const challenge = lab.parts
    .flatMap((part) => (part.challenge ? part.steps : []))
    .find(({ id }) => history.steps[id] !== 'complete');
  const next = labs[labs.findIndex(({ id }) => id === lab.id) + 1];
  const onward = next
    ? html(
        'a',
        { href: `${next.id}-editor.html` },
        `Continue to ${nameLab(next.id)}: ${next.title}`,
      )
    : html('a', { href: 'papers.html' }, 'What to read next');
  return [
    debrief && createLink(debrief, 'Read the debrief: how we solved it, and why'),
    challenge &&
      button(`Try the challenge, step ${challenge.id}`, () => guide.showStep(challenge.id), {
        class: 'inline',
      }),
    guard.addDownload(onward),
  ];
}

function listWaysAfterPart(
  { place, guide, guard }: ResultsContext,
  part: Part,
  history: GradeHistory,
): Way[] {
  const { lab, pages } = place;
  const isOpen = ({ id }: { id: string }): boolean => history.steps[id] !== 'complete';
  const unfinished = lab.parts.filter(({ steps }) => steps.some(isOpen));
  const required = unfinished.filter(({ challenge }) => !challenge);
  const next = required.find(({ id }) => id > part.id) ?? required[0] ?? unfinished[0];
  const step = next?.steps.find(isOpen);
  const questions = part.questions.length > 0 ? pages['notes/questions.md'] : undefined;
  return [
    next &&
      step &&
      guard.addDownload(
        button(`Continue to part ${next.id}: ${next.title}`, () => guide.continueTo(step.id), {
          class: 'inline bold',
        }),
      ),
    questions &&
      createLink(
        `${questions.file}#lab-${lab.id.slice(3)}`,
        `Check your understanding with the questions on part ${part.id}`,
      ),
    part.level && createLink(`break-it.html#level=${part.level}`, 'Try its main idea in the game'),
  ];
}

/** @param part the finished part, or undefined if the whole lab is finished */
function createCard(
  context: ResultsContext,
  part: Part | undefined,
  history: GradeHistory,
  codeHash: string,
): HTMLElement {
  const { lab } = context.place;
  const passes = Object.entries(history.passes ?? {}).filter(
    ([id, pass]) => pass.stamp === codeHash && (!part || part.scenarios.includes(id)),
  );
  const ways = part
    ? listWaysAfterPart(context, part, history)
    : listWaysAfterLab(context, history);
  return html(
    'section',
    { class: 'finish' },
    html('h2', {}, `✓ ${part ? `Part ${part.id}` : nameLab(lab.id)} is complete`),
    html('p', {}, `Your code passed ${passes.length} scenarios, with no rule violations in:`),
    createCounts(passes.map(([, pass]) => pass)),
    html('ul', {}, ...ways.flatMap((way) => (way ? html('li', {}, ...[way].flat()) : []))),
    ...createCosts(passes),
    ...createComparison(lab, passes),
    html('p', { class: 'dim' }, 'To back up or submit this code, use “Download zip”.'),
  );
}

/**
 * Shows the card above the step's text. A part's card appears on its last step, and on the step
 * that was open when the part was completed.
 */
export class FinishCard {
  /** Identifies the card that is shown, if there is one. */
  key: string | undefined;
  readonly #context: ResultsContext;
  #completed: { readonly part: string; readonly step: string } | undefined;

  constructor(context: ResultsContext) {
    this.#context = context;
  }

  noteCompleted(part: string | undefined): void {
    if (part !== undefined) this.#completed = { part, step: this.#context.guide.step };
  }

  /** @param codeHash the hash of the current code */
  update(history: GradeHistory, codeHash: string): void {
    const { lab } = this.#context.place;
    const { step } = this.#context.guide;
    if (this.#completed?.step !== step) this.#completed = undefined;
    const isLab = isLabFinished(lab, history, codeHash);
    const part = lab.parts
      .filter(({ id, steps }) => id === this.#completed?.part || steps.at(-1)?.id === step)
      .findLast((one) => !isLab && isPartFinished(one, history, codeHash));
    const key = isLab || part ? `${part?.id ?? lab.id} ${codeHash}` : undefined;
    if (key === this.key) return;
    this.key = key;
    const cards = key ? [createCard(this.#context, part, history, codeHash)] : [];
    find('finish').replaceChildren(...cards);
  }
}
