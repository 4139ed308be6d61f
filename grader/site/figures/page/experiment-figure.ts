import { button, html } from '../../../viewer/page/dom.ts';
import type { FigureExperiment } from '../run/figure-engine.ts';
import { findCurves, type MeasuredRows } from '../run/run-experiment.ts';
import type { DrawChart } from './chart.ts';
import { loadPart } from './load-part.ts';
import { createProblemNotice } from './problem-notice.ts';
import { QuestionPanel, type AnswerMemory } from './question-panel.ts';
import type { ViewMemory } from './remember-view.ts';
import { loadEngine } from './run-figure.ts';

function createTable([heading = [], ...rows]: MeasuredRows): HTMLElement {
  const head = html('tr', {}, ...heading.map((cell) => html('th', { scope: 'col' }, cell)));
  const body = rows.map((row) => html('tr', {}, ...row.map((cell) => html('td', {}, cell))));
  return html('table', {}, html('thead', {}, head), html('tbody', {}, ...body));
}

/** Shows measurements over many runs as a chart and a table, with a parameter to adjust. */
export class ExperimentFigure {
  readonly element = html('div', { class: 'experiment' });
  readonly #lab: string;
  readonly #experiment: FigureExperiment;
  readonly #question: QuestionPanel;
  readonly #result = html('div', { class: 'result', hidden: true, 'aria-live': 'polite' });
  readonly #dial = html('div', { class: 'dial', role: 'group', hidden: true });
  readonly #choice: ViewMemory<number>;

  /** @param choice holds the parameter's value, once the reader has picked one */
  constructor(
    lab: string,
    experiment: FigureExperiment,
    memory: AnswerMemory,
    choice: ViewMemory<number>,
  ) {
    this.#lab = lab;
    this.#experiment = experiment;
    this.#choice = choice;
    this.#question = new QuestionPanel(experiment, memory, () => void this.#measure());
    this.element.append(
      html('p', { class: 'opening' }, experiment.opening),
      this.#result,
      this.#question.element,
      this.#dial,
    );
    if (this.#question.isAnswered) void this.#measure();
  }

  get #value(): number | undefined {
    return this.#choice.view ?? this.#experiment.dial?.value;
  }

  async #measure(): Promise<void> {
    const { curves } = this.#experiment;
    this.#result.hidden = false;
    this.#result.replaceChildren(html('p', {}, 'Measuring…'));
    const value = this.#value;
    const rows = await loadEngine(this.#lab)
      .then((engine) => engine.measure(this.#experiment.id, value))
      .catch((error: Error) => this.#result.replaceChildren(createProblemNotice(error.message)));
    // Discard the result if the reader picked a different value while it was being measured.
    if (!rows || value !== this.#value) return;
    const chart = html('div', {
      class: 'chart',
      role: 'img',
      'aria-label': 'Chart of the table’s data',
    });
    this.#result.replaceChildren(...(curves ? [chart] : []), createTable(rows));
    if (curves) (await loadChart())(chart, findCurves(rows, curves));
    this.#question.conclude({ isChanged: false });
    // The answer assumes the parameter's default value, so hide the question for other values.
    this.#question.element.hidden = this.#value !== this.#experiment.dial?.value;
    this.#offerDial();
  }

  #offerDial(): void {
    const { dial } = this.#experiment;
    if (!dial) return;
    this.#dial.hidden = false;
    this.#dial.replaceChildren(
      html('span', {}, `Rerun with a different ${dial.name}`),
      ...dial.values.map((value) => {
        const choose = (): void => {
          this.#choice.view = value;
          void this.#measure();
        };
        return button(String(value), choose, { 'aria-pressed': String(value === this.#value) });
      }),
    );
  }
}

async function loadChart(): Promise<DrawChart> {
  const page = globalThis as { drawChart?: DrawChart };
  if (!page.drawChart) await loadPart('figures-chart.js');
  if (!page.drawChart) throw new Error('the chart script is not loaded');
  return page.drawChart;
}
