import { findSimilarMistakes, SIMILAR_HINT } from '../../../practice/progress/similar-mistakes.ts';
import type { EditorLab } from '../editor-data.ts';
import type { PageResult } from '../grading/page-grade.ts';
import { html } from './elements.ts';

/** Renders a bug's description, formatting text in backticks as code. */
const renderMistake = (mistake: string): HTMLElement =>
  html('li', {}, ...mistake.split('`').map((text, i) => (i % 2 ? html('code', {}, text) : text)));

/**
 * Creates a collapsed hint that lists known bugs that cause similar failures. Returns undefined if
 * there are none that the student is allowed to see yet.
 */
export function createSimilarHint(
  { grade, failed: [first], history }: PageResult,
  lab: EditorLab,
): HTMLDetailsElement | undefined {
  if (!first) return undefined;
  const mistakes = findSimilarMistakes(lab.mistakes ?? [], {
    ...first,
    lab,
    rows: grade.rows.map((row) => ({ ...row, rule: row.failure?.violation?.rule })),
    completedSteps: Object.keys(history.steps),
    // Puzzles are solved in the terminal, so the browser has no record of them.
    solvedPuzzles: new Set(),
  });
  if (mistakes.length === 0) return undefined;
  const { title, opening, warning } = SIMILAR_HINT;
  return html(
    'details',
    {},
    html('summary', {}, title),
    html('p', {}, opening),
    html('ul', {}, ...mistakes.map(renderMistake)),
    html('p', {}, warning),
  );
}
