import { parseRunName } from '../run/recorded-run.ts';
import { findFigures } from './find-figures.ts';

/** Says above each of a lab's figures why it stays as text. */
export function showProblem(lab: string, problem: string): void {
  for (const { element, run } of findFigures()) {
    if (parseRunName(run).lab !== lab) continue;
    const notice = document.createElement('p');
    notice.role = 'status';
    notice.textContent = problem;
    element.prepend(notice);
  }
}
