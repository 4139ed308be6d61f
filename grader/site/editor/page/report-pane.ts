import type { PageEvent, PageResult } from '../grading/page-grade.ts';
import { button, find, openDialog } from './elements.ts';
import { guardButton } from './guard-button.ts';
import {
  showExplanation,
  showHang,
  showHeadline,
  showOwnFailure,
  showReport,
  showTypeErrors,
  type ReportPage,
} from './report.ts';
import type { ResultsContext } from './results-context.ts';
import type { Graded } from './results-state.ts';
import { fitReport } from './splitter.ts';
import { createDiffs } from './versions.ts';

/** The pane below the code. It shows a report, and adds what only the page knows about it. */
export class ReportPane {
  readonly page: ReportPage;
  readonly #context: ResultsContext;

  constructor(context: ResultsContext) {
    this.#context = context;
    const { place, work, guide, guard, layout, act } = context;
    const hasFile = (path: string): boolean => work.read(path) !== undefined;
    const hasRule = (rule: string): boolean => guide.hasRule(rule);
    const reportPlace = { ...place, hasFile, hasRule, hasRun: () => true };
    this.page = { guide, guard, layout, act, place: reportPlace };
  }

  /**
   * @param scope the name of what was graded, or '' for the whole lab
   * @returns a summary for the status bar
   */
  show(graded: Graded, scope: string): string {
    const { result } = graded;
    const summary = showReport(result, this.page, scope);
    this.#offerEdits(result);
    fitReport();
    if (result.failed[0] && !result.grade.buildErrors) void this.#addTypeErrors(graded);
    return summary;
  }

  /** Shows a hang or the first failure while grading continues. */
  showEvent(event: PageEvent): void {
    showHang(event, this.page.act);
    if (event.type !== 'explained') return;
    showExplanation(event.lines, this.page);
    fitReport();
  }

  showOwnFailure(result: PageResult): void {
    showOwnFailure(result, this.page);
    fitReport();
  }

  /** Grays out a report that is about older code. */
  showStale(isStale: boolean): void {
    find('stale').hidden = !isStale;
    find('report').classList.toggle('old', isStale);
  }

  /** Says that `name` passes, and that the earlier steps still do. */
  showRecheckPassed(name: string, steps: readonly string[]): void {
    const verb = steps.length > 1 ? 'do' : 'does';
    const others = steps.length > 0 ? `, and so ${verb} ${steps.join(', ')}` : '';
    showHeadline('good', `${name} passes${others}.`);
  }

  /** Says that `name` passes, but that some of the earlier `steps` have failed their recheck. */
  showRecheckFailed(name: string, steps: readonly string[], { result, codeHash }: Graded): void {
    const broken = steps.filter((step) => result.history.stepStamps?.[step] !== codeHash);
    const [first = ''] = broken;
    const offers = result.baseDependentSteps.includes(first) ? [] : this.#offerRestore(first);
    showHeadline('bad', `${name} passes, but this code fails ${broken.join(', ')}. `, ...offers);
  }

  /** The type checker may still have to load, so a report doesn't wait for its errors. */
  async #addTypeErrors({ files }: Graded): Promise<void> {
    const shown = find('report').lastElementChild;
    const errors = await this.#context.types.findErrors(files);
    if (errors.length === 0 || !shown?.isConnected) return;
    showTypeErrors(errors, this.page);
    fitReport();
  }

  /** If a complete step is broken now, offers the edits since the version that passed it. */
  #offerEdits({ next, history, failed, grade, baseDependentSteps }: PageResult): void {
    const { place, work, passingVersions } = this.#context;
    if (!next || history.steps[next.id] !== 'broken' || !failed[0] || grade.buildErrors) return;
    if (baseDependentSteps.includes(next.id)) return;
    const files = passingVersions.find(place.lab.id, next.id)?.files;
    const diffs = files ? createDiffs(files, work.readLab(place.lab), 'In') : [];
    const title = `Your edits since ${next.id} passed`;
    const offer = button(title, () => void openDialog(title, ...diffs));
    if (diffs.length > 0) find('report').querySelector('.offers')?.append(offer);
  }

  #offerRestore(step: string): HTMLElement[] {
    const { place, work, passingVersions } = this.#context;
    const version = passingVersions.find(place.lab.id, step);
    if (!version) return [];
    const restore = (): void => work.replaceLab(place.lab, version.files);
    return [
      guardButton(button(`Restore the code that passed ${step}`, restore, { class: 'inline' })),
    ];
  }
}
