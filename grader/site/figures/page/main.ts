/** Replaces one lab's static figures with interactive ones. */
import { parseRunName } from '../run/recorded-run.ts';
import { NO_CHANGES, type RunChanges } from '../run/run-changes.ts';
import { parseLink } from '../run/run-link.ts';
import type { FigureExperiment, FigurePlay } from '../run/figure-engine.ts';
import { ExperimentFigure } from './experiment-figure.ts';
import { findFigures } from './find-figures.ts';
import { PlayFigure, type PlayView, type ShownLab } from './play-figure.ts';
import { createProblemNotice } from './problem-notice.ts';
import { rememberAnswer } from './remember-answer.ts';
import { rememberView } from './remember-view.ts';

/** The data needed to display a lab's figures, not including its simulation engine. */
type PageLab = ShownLab & {
  readonly plays: readonly FigurePlay[];
  /** Empty if the reference solution isn't available to measure. */
  readonly experiments: readonly FigureExperiment[];
  /** The error in a student's file that made some plays unavailable. */
  readonly problem?: string;
};

/**
 * Removes the spoiler <details> around a figure, and the setup above it. The interactive version
 * shows the setup and hides the answer itself.
 */
function unfold(figure: HTMLElement): void {
  const box = figure.parentElement;
  if (box?.tagName !== 'DETAILS' || box.children.length !== 2) return;
  if (box.previousElementSibling?.matches('.setup')) box.previousElementSibling.remove();
  box.replaceWith(figure);
}

function replaceText(figure: HTMLElement, live: HTMLElement): void {
  unfold(figure);
  figure.firstElementChild?.replaceWith(live);
  figure.classList.add('live');
}

/** Says why a figure can't run, outside any fold that hides its text version. */
function showProblem(figure: HTMLElement, problem: string): HTMLElement {
  const notice = createProblemNotice(problem);
  (figure.closest('details') ?? figure).before(notice);
  return notice;
}

/** Makes a play's figure interactive, and has it follow the links to its run. */
async function openPlay(lab: ShownLab, play: FigurePlay, figure: HTMLElement): Promise<void> {
  const findChanges = (): RunChanges | undefined => {
    const linked = parseLink(location.hash);
    return linked?.lab === lab.id && linked.story === play.id ? linked.changes : undefined;
  };
  const memory = { answer: rememberAnswer(lab.id, play), place: rememberView<PlayView>(figure) };
  let notice: HTMLElement | undefined;
  const show = async (): Promise<void> => {
    notice?.remove();
    const linked = findChanges();
    // A link opens its run afresh. After Reload or Back, the reader has a place of their own.
    const isFollowed = linked && !document.documentElement.hasAttribute('data-restored');
    if (isFollowed) memory.place.view = undefined;
    const changes = linked ?? memory.place.view?.changes ?? NO_CHANGES;
    const live = await PlayFigure.open(lab, play, changes, memory).catch(
      (error: Error) => void (notice = showProblem(figure, error.message)),
    );
    // Keep the text version if the play can't run, or has no program to run.
    if (!live) return;
    replaceText(figure, live.element);
    if (isFollowed) figure.scrollIntoView();
  };
  addEventListener('hashchange', () => findChanges() && void show());
  // A link to the current URL doesn't cause a `hashchange`.
  addEventListener('click', ({ target }) => {
    const link = target instanceof Element ? target.closest('a') : null;
    if (link?.href === location.href && findChanges()) figure.scrollIntoView();
  });
  await show();
}

export async function openFigures(lab: PageLab): Promise<void> {
  // A figure that names no play shows the lab's first, which a problem may have left out.
  const isWanted =
    (story: string | undefined) =>
    ({ id }: FigurePlay | FigureExperiment): boolean =>
      story === undefined ? lab.problem === undefined : story === id;
  for (const { element, run } of findFigures()) {
    const { lab: id, story } = parseRunName(run);
    if (id !== lab.id) continue;
    const play = lab.plays.find(isWanted(story));
    const experiment = lab.experiments.find(isWanted(story));
    if (play) await openPlay(lab, play, element);
    else if (experiment) {
      const memory = rememberAnswer(lab.id, experiment);
      const live = new ExperimentFigure(lab.id, experiment, memory, rememberView(element));
      replaceText(element, live.element);
    } else if (lab.problem !== undefined) showProblem(element, lab.problem);
  }
  document.documentElement.dataset['figures'] = 'ready';
}
