/** Renders the summary shown when the current code passes all of a lab's required parts. */
import {
  compareWithKnown,
  hasKnownProtocols,
  formatCostTitle,
  formatCostValue,
} from '../../../kit/costs.ts';
import type { GradeHistory, ScenarioPass } from '../grading/page-grade.ts';
import { nameLab, type EditorContext } from '../text/commands.ts';
import type { Guide } from './guide.ts';
import { button, html } from './elements.ts';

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

export function createFinish(
  { lab, labs, pages }: EditorContext,
  history: GradeHistory,
  stamp: string,
  guide: Guide,
): HTMLElement {
  const passes = Object.entries(history.passes ?? {}).filter(([, pass]) => pass.stamp === stamp);
  const debrief = pages[`solutions/${lab.folder}/DEBRIEF.md`]?.file;
  const challenge = lab.parts
    .flatMap((part) => (part.challenge ? part.steps : []))
    .find(({ id }) => history.steps[id] !== 'complete');
  const next = labs[labs.findIndex(({ id }) => id === lab.id) + 1];
  const ways = [
    debrief &&
      html('a', { href: debrief, target: '_blank' }, 'Read the debrief: how we solved it, and why'),
    challenge &&
      button(`Try the challenge, step ${challenge.id}`, () => guide.showStep(challenge.id), {
        class: 'inline',
      }),
    next
      ? html(
          'a',
          { href: `${next.id}-editor.html` },
          `Continue to ${nameLab(next.id)}: ${next.title}`,
        )
      : html('a', { href: 'papers.html' }, 'What to read next'),
  ];
  return html(
    'section',
    { class: 'finish' },
    html('h2', {}, `✓ ${nameLab(lab.id)} is complete`),
    html('p', {}, `Your code passed ${passes.length} scenarios, with no rule violations in:`),
    createCounts(passes.map(([, pass]) => pass)),
    html('ul', {}, ...ways.flatMap((way) => (way ? html('li', {}, way) : []))),
    ...createCosts(passes),
    ...createComparison(lab, passes),
    html('p', { class: 'dim' }, 'To back up or submit this code, use “Download zip”.'),
  );
}
