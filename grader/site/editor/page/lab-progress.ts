import { describePoints, readHistory, toLabHistory } from '../../storage/history.ts';
import { folderOf } from '../work/work.ts';
import { find } from './elements.ts';
import { FinishCard } from './finish.ts';
import type { ResultsContext } from './results-context.ts';
import type { Graded } from './results-state.ts';
import {
  applyToCode,
  listOutdatedFailures,
  listOutdatedSteps,
} from '../../../practice/progress/lab-history.ts';

/** Shows and saves what the student has passed: the steps, the points and the passing code. */
export class LabProgress {
  readonly card: FinishCard;
  readonly #context: ResultsContext;

  constructor(context: ResultsContext) {
    this.#context = context;
    this.card = new FinishCard(context);
  }

  show(): void {
    const { place, storage, guide, program } = this.#context;
    const history = readHistory(storage, place.lab);
    const codeHash = program.hash(program.read());
    guide.showHistory(applyToCode(place.lab, toLabHistory(history), codeHash));
    find('points').textContent = describePoints(place.lab, history);
    this.card.update(history, codeHash);
  }

  /** Keeps a copy of the graded code, if it has passed a step. */
  keepIfPassing({ result, files, codeHash }: Graded): void {
    const { place, passingVersions, guard } = this.#context;
    const { stepStamps = {} } = result.history;
    const steps = Object.keys(stepStamps).filter((step) => stepStamps[step] === codeHash);
    if (steps.length === 0) return;
    const own = Object.entries(files).filter(([path]) => path.startsWith(folderOf(place.lab)));
    const version = { lab: place.lab.id, stamp: codeHash, steps, time: Date.now() };
    passingVersions.keep({ ...version, files: Object.fromEntries(own) });
    guard.requestPersistence();
  }

  /**
   * Records which steps have outdated results, so that the front page can tell whether a lab is
   * finished. Other labs are checked too, since an edit or upload can affect them.
   */
  saveOutdatedSteps(): void {
    const { place, storage, program } = this.#context;
    // Don't write while storage is failing. These small writes might succeed, which would wrongly
    // clear the storage warning.
    if (storage.problem) return;
    for (const lab of place.labs) {
      const history = readHistory(storage, lab);
      // This page can compute code hashes only for the open lab and its dependencies.
      const steps = Object.keys({ ...history.steps, ...history.failing });
      if (steps.length === 0 || !lab.stableSkeletons) continue;
      const codeHash = program.hash(program.read(lab));
      const known = toLabHistory(history);
      const passes = listOutdatedSteps(known, codeHash);
      const failures = listOutdatedFailures(known, codeHash);
      const old = steps
        .filter((step) => (history.steps[step] === 'complete' ? passes : failures).includes(step))
        .join(' ');
      if (storage.get(`old:${lab.id}`) !== old) storage.set(`old:${lab.id}`, old);
    }
  }
}
