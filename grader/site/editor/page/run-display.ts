import { isWhole } from '../../../viewer/run-document.ts';
import { find } from './elements.ts';
import { findFaultyLine } from './faulty-line.ts';
import { isExplained } from './report.ts';
import type { ResultsContext } from './results-context.ts';
import { listShown, type Graded, type ResultsState } from './results-state.ts';
import { RunPane } from './run-pane.ts';
import { fitReport } from './splitter.ts';

/** Where the runs come from. */
export type RunSource = {
  readonly state: ResultsState;
  readonly isRunning: boolean;
  /** Runs a scenario on the current code, once any grade has ended. */
  recordRun(scenario: string): Promise<Graded | undefined>;
};

/** Decides which run to show next to the code, and which lines of the code to highlight. */
export class RunDisplay {
  readonly #context: ResultsContext;
  readonly #source: RunSource;
  readonly #pane: RunPane;
  /** Whether a failure opened the run pane, which then closes again once the failure is gone. */
  #isOpenForFailure = false;

  constructor(context: ResultsContext, source: RunSource) {
    this.#context = context;
    this.#source = source;
    this.#pane = new RunPane(context.place.lab, context.layout);
    this.#pane.onChoose = (scenario) => void this.show(scenario);
    this.#pane.onMarks = () => this.#markCode();
    find('show-run').addEventListener('click', () => void this.show(this.#pane.scenario));
  }

  /** Call this when the side pane has switched tabs. */
  followTab(): void {
    if (!this.#pane.isOpen) this.#isOpenForFailure = false;
    this.#markCode();
  }

  /** Selects a new report's failure in the scenario menu, or else a scenario that it lists. */
  followReport({ result: { failed, grade } }: Graded): void {
    const { scenario } = this.#pane;
    const listed = grade.rows.find(({ id }) => id === scenario) ?? grade.rows[0];
    this.#pane.scenario = failed[0]?.scenario ?? listed?.id ?? scenario;
  }

  /** Brings a failure's run or line into view, or else the card of a part that is now finished. */
  async showOutcome(report: Graded, hasNewCard: boolean): Promise<void> {
    const { guide } = this.#context;
    const { result, files } = report;
    const scenario = result.failed[0]?.scenario ?? '';
    if (!findFaultyLine(result, files) && Object.hasOwn(result.runs, scenario)) {
      this.#isOpenForFailure ||= !this.#pane.isOpen;
      guide.showTab('run');
      this.#pane.show(report, scenario, { isExplained: isExplained(scenario), takesFocus: false });
    } else if (hasNewCard || this.#isOpenForFailure) {
      guide.showTab('step');
    } else if (this.#pane.isOpen) {
      return this.show(this.#pane.scenario);
    }
    this.#markCode(true);
    fitReport();
    if (hasNewCard) find('step').scrollTop = 0;
    // On a phone, the panes are stacked.
    find(hasNewCard && !scenario ? 'guide' : 'results').scrollIntoView({ block: 'nearest' });
  }

  /** Shows a run of the scenario with the student's current code, whether it passes or fails. */
  async show(scenario: string): Promise<void> {
    this.#pane.scenario = scenario;
    this.#context.guide.showTab('run');
    fitReport();
    find('run').scrollIntoView({ block: 'nearest' });
    let graded = this.#findResult(scenario);
    if (!graded) {
      this.#pane.say(`Running ${scenario}…`);
      graded = await this.#source.recordRun(scenario);
      if (scenario !== this.#pane.scenario || this.#source.isRunning) return;
      if (!graded || graded.result.grade.stopped) return this.#pane.say('The run was stopped.');
    }
    this.#pane.show(graded, scenario, { isExplained: isExplained(scenario), takesFocus: true });
  }

  /** Finds a result of the current code that has the scenario's run, or shows that it has none. */
  #findResult(scenario: string): Graded | undefined {
    const { drawn } = this.#pane;
    const results = listShown(this.#source.state);
    // A failure that the report no longer explains is run again, to get its explanation back.
    if (drawn && (drawn.result.failed.length === 0 || isExplained(scenario))) results.push(drawn);
    const current = results.filter(({ codeHash }) => this.#context.program.isCurrent(codeHash));
    const hasNoRun = ({ result }: Graded): boolean =>
      result.grade.rows.some(
        ({ id, verdict }) => id === scenario && (verdict === 'hung' || verdict === 'not-started'),
      );
    // A long run is traced in full only if its failure was explained, as it is when graded alone.
    const hasRun = ({ result }: Graded): boolean =>
      scenario in result.runs &&
      (result.failed[0]?.scenario === scenario ||
        (result.runs[scenario]?.runs.every(isWhole) ?? false));
    return current.find(hasRun) ?? current.find(hasNoRun);
  }

  /** Marks the selected event's lines while a run is open, and otherwise any line that threw. */
  #markCode(scrollsToFault = false): void {
    const { code } = this.#context;
    if (this.#pane.isOpen) return code.mark(this.#pane.marks, this.#pane.drawn?.files ?? {});
    const { result, files = {} } = this.#source.state.report ?? {};
    const line = result && findFaultyLine(result, files);
    code.mark(line ? [line] : [], files, !scrollsToFault);
  }
}
