/** Renders the front page's lab cards, with the student's progress from `.grades/`. */
import type { Lab, Part } from '../labs/index.ts';
import { readCostPlot, renderCostPlot } from './cost-plot.ts';
import { readSource, type Chapter, type SitePage } from './course.ts';
import { readOwnFiles } from './editor/build/read-editor-data.ts';
import { html, type Html } from './html.ts';
import { pointsOf, type LabProgress, type Progress } from '../practice/read-progress.ts';
import { STEP_STYLES } from './page/step-styles.ts';
import { findLabPage, findStepUrl } from './step-url.ts';
import { isFailed, nameReport, renderBuildError, renderFailureFolds } from './failure-folds.ts';

/**
 * Renders a part's steps. Each step's status is conveyed by its border, color and text. The status
 * is that of the code in `labs/`, so no step links to the editor, which has a different program.
 */
function renderPart(part: Part, { lab, status }: LabProgress, pages: readonly SitePage[]): Html {
  const withoutEditors = pages.filter(({ kind }) => kind !== 'editor');
  const marks = status.steps
    .filter((step) => step.part === part)
    .map((step) => {
      const { id, title, state } = step;
      const { look, words } = STEP_STYLES[state];
      const href = isFailed(step)
        ? `#${nameReport(lab.id, id)}`
        : findStepUrl(withoutEditors, lab.id, id);
      return html`<a class="${look}" href="${href}" title="${title}" data-step="${id}"
        >${id}<span class="unseen">${words}</span></a
      >`;
    });
  return html`<li class="${part.challenge ? 'challenge' : 'required'}">
    <span>${part.title}${part.challenge ? html` <small>challenge</small>` : undefined}</span>
    <span class="steps">${marks}</span>
  </li>`;
}

/** Renders a lab's score, if the student has started the lab. */
function renderPoints(one: LabProgress): Html | undefined {
  const { lab, points, status } = one;
  const { next, startedParts, isComplete } = status;
  if (points === 0 && startedParts.length === 0) return undefined;
  const all = pointsOf(lab);
  const whole = points >= all ? 'complete' : 'all started parts complete';
  const where = next ? `at step ${next.id}` : isComplete ? whole : 'not graded since your edit';
  return html`<p class="points">
    Your code in <code>labs/</code>: ${points} of ${all} points, ${where}
    <progress value="${points}" max="${all}" aria-label="Points for ${lab.title}"></progress>
  </p>`;
}

/** Extracts a lab's one-line summary from the table in the README. */
function findSummary(folder: string): string | undefined {
  const row = readSource('README.md')
    .split('\n')
    .find((line) => line.startsWith('| [') && line.includes(`](labs/${folder}/README.md)`));
  return row
    ?.split(' | ')[1]
    ?.replace(/^.(.*)$/, (all, rest) => `${all[0]?.toUpperCase()}${rest}.`);
}

/**
 * Renders a card's links, with the main one first.
 * @param hasWork whether `labs/` has the student's code, which the editor wouldn't show
 */
function renderDoors({ id }: Lab, pages: readonly SitePage[], hasWork: boolean): Html {
  const editorFile = findLabPage(pages, id, 'editor')?.file;
  const noteFile = findLabPage(pages, id, 'note')?.file;
  const editor = editorFile && html`<a class="editor" href="${editorFile}">Open the editor</a>`;
  const assignment = html`<a href="${id}.html">Assignment</a>`;
  return html`<p class="doors">
    ${hasWork ? html`${assignment} ${editor}` : html`${editor} ${assignment}`}
    ${noteFile && html`<a href="${noteFile}">First note</a>`}
  </p>`;
}

async function renderCard(one: LabProgress, { pages }: Chapter): Promise<Html> {
  const { lab } = one;
  const buildError = renderBuildError(one);
  const isStarted =
    one.points > 0 || one.status.startedParts.length > 0 || buildError !== undefined;
  const plot = isStarted ? await readCostPlot(lab) : undefined;
  // A static site's progress has no time, and must show nothing from `labs/`.
  const hasWork = one.time !== undefined && readOwnFiles(lab).length > 0;
  const editor = findLabPage(pages, lab.id, 'editor');
  const outline = JSON.stringify({ folder: lab.folder, elective: lab.elective, parts: lab.parts });
  return html`<section
    class="${isStarted ? 'lab started' : 'lab'}"
    data-lab="${lab.id}"
    data-outline="${editor && outline}"
    data-time="${one.time ?? 0}"
    data-has-work="${String(hasWork)}"
  >
    <h3 id="${lab.id}">
      <small>Lab ${lab.id.slice(3)}${lab.elective ? ', an elective' : ''}</small> ${lab.title}
    </h3>
    <p>${findSummary(lab.folder)}</p>
    <ul class="parts">
      ${lab.parts.map((part) => renderPart(part, one, pages))}
    </ul>
    <div class="standing">
      ${renderPoints(one)} ${buildError} ${await renderFailureFolds(one)}
      ${plot?.own.length ? renderCostPlot(plot) : undefined}
    </div>
    ${renderDoors(lab, pages, hasWork)}
  </section>`;
}

export const renderLabCards = (progress: Progress, chapters: readonly Chapter[]): Promise<Html[]> =>
  Promise.all(
    progress.labs.flatMap((one) => {
      const chapter = chapters.find(({ lab }) => lab?.id === one.lab.id);
      return chapter ? [renderCard(one, chapter)] : [];
    }),
  );
