/**
 * Updates the front page and the debriefs with the progress that the editor saved in this browser.
 */
import {
  findUnfinishedLab,
  computeLabStatus,
  findStepToShow,
  type GradingHistory,
  type LabStatus,
} from '../../engine/parent/score/lab-status.ts';
import { BUILD_FAILED, EDITOR_STEP_STYLES } from './step-styles.ts';
import { describePoints, readHistory, toLabHistory } from '../storage/history.ts';
import { KEY_PREFIX } from '../storage/safe-storage.ts';
import { applyToCode } from '../../practice/progress/lab-history.ts';

/** A lab's card, and the progress of the code in the editor. */
type Card = {
  readonly card: HTMLElement;
  readonly status: LabStatus;
  readonly points: string;
  readonly buildError: string | undefined;
  readonly isTaken: boolean;
  /** When the editor last graded the lab: 0 if it never did, and 1 if the time is unknown. */
  readonly time: number;
};

const storage = {
  get(key: string): string | undefined {
    try {
      return localStorage.getItem(KEY_PREFIX + key) ?? undefined;
    } catch {
      // The browser has blocked access to localStorage.
      return undefined;
    }
  },
};

function readCard(card: HTMLElement): Card {
  const { lab: id = '', outline = '', hasWork } = card.dataset;
  const history = readHistory(storage, { id });
  // The editor stores the list of outdated steps, because computing it requires the current code.
  const outdatedSteps = storage.get(`old:${id}`)?.split(' ') ?? Object.keys(history.steps);
  const lab = JSON.parse(outline) as GradingHistory['lab'] & { readonly elective: boolean };
  const status = computeLabStatus({
    ...applyToCode(lab, toLabHistory(history), ''),
    outdatedSteps,
    outdatedFailures: outdatedSteps,
  });
  const isStarted = status.startedParts.length > 0;
  const points = isStarted ? describePoints(lab, history) : '';
  const { buildError } = history;
  // A grade of the editor's skeleton must not hide the student's work in `labs/`.
  const isIgnored = !isStarted && buildError === undefined && hasWork === 'true';
  const time = isIgnored ? 0 : Number(history.time) || Number(isStarted);
  return { card, status, points, buildError, isTaken: !lab.elective || isStarted, time };
}

/** When the code in `labs/` was last graded, or 0. */
const readDiskTime = (card: HTMLElement): number => Number(card.dataset['time']);

const findStepUrl = (card: HTMLElement, step: string): string =>
  `${card.querySelector('a.editor')?.getAttribute('href')}#step-${step}`;

function createBuildError(error: string): HTMLElement {
  const notice = Object.assign(document.createElement('p'), { className: 'build-error' });
  notice.append(
    Object.assign(document.createElement('b'), { textContent: BUILD_FAILED }),
    Object.assign(document.createElement('code'), { textContent: error }),
  );
  return notice;
}

/** Replaces the progress of the code in `labs/`, which is a different program. */
function showInCard({ card, status, points, buildError }: Card): void {
  const isStarted = status.startedParts.length > 0 || buildError !== undefined;
  card.classList.toggle('started', isStarted);
  for (const { id, state } of status.steps) {
    const link = card.querySelector<HTMLAnchorElement>(`[data-step="${id}"]`);
    if (!link) continue;
    const { look, words } = EDITOR_STEP_STYLES[state];
    link.className = look;
    link.href = findStepUrl(card, id);
    link.lastElementChild?.replaceChildren(words);
  }
  const summary = document.createElement('p');
  summary.className = 'points';
  summary.textContent = `Your code in the editor${points && `: ${points}`}`;
  const failure = buildError === undefined ? [] : [createBuildError(buildError)];
  card.querySelector('.standing')?.replaceChildren(...(isStarted ? [summary] : []), ...failure);
  const editor = card.querySelector('a.editor');
  // The first link is the main one. Moving a link takes the focus away from it.
  if (editor?.previousElementSibling) editor.parentElement?.prepend(editor);
}

function invite({ card, status }: Card): void {
  const step = findStepToShow(status);
  const button = document.querySelector<HTMLAnchorElement>('.invitation a');
  if (!button) return;
  button.href = findStepUrl(card, step);
  button.textContent = `Continue with Lab ${card.dataset['lab']?.slice(3)}, step ${step}`;
  button.nextElementSibling?.replaceChildren('Your work is saved in this browser.');
}

/** Removes a debrief's spoiler warning once all of the lab's required steps have passed. */
function unfoldDebrief(): void {
  const fold = document.querySelector<HTMLElement>('[data-debrief]');
  if (!fold) return;
  const { steps } = readHistory(storage, { id: fold.dataset['debrief'] ?? '' });
  const hasPassed = (step: string): boolean => Object.hasOwn(steps, step);
  if (!fold.dataset['needs']?.split(' ').every(hasPassed)) return;
  fold.previousElementSibling?.remove();
  fold.querySelector('summary')?.remove();
  fold.replaceWith(...fold.childNodes);
}

export function showEditorProgress(): void {
  unfoldDebrief();
  const cards = [...document.querySelectorAll<HTMLElement>('.lab:has(a.editor)')].map(readCard);
  for (const card of cards) if (card.time > readDiskTime(card.card)) showInCard(card);

  const taken = cards.filter(({ isTaken }) => isTaken);
  const current = taken.toSorted((a, b) => a.time - b.time).at(-1);
  const diskTimes = [...document.querySelectorAll<HTMLElement>('.lab')].map(readDiskTime);
  if (!current || current.time <= Math.max(...diskTimes)) return;
  const open = findUnfinishedLab(taken, current);
  if (open) invite(open);
}
