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
import { STEP_STYLES } from './step-styles.ts';
import { toPassHashes, readHistory, toGradingHistory } from '../storage/history.ts';
import { KEY_PREFIX } from '../storage/safe-storage.ts';
import { listUnprovenParts } from '../../practice/progress/pass-history.ts';

type Card = { readonly card: HTMLElement; readonly status: LabStatus; readonly isTaken: boolean };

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
  const { lab: id = '', outline = '' } = card.dataset;
  const history = readHistory(storage, { id });
  // The editor stores the list of outdated steps, because computing it requires the current code.
  const outdatedSteps = storage.get(`old:${id}`)?.split(' ') ?? Object.keys(history.steps);
  const lab = JSON.parse(outline) as GradingHistory['lab'] & { readonly elective: boolean };
  const status = computeLabStatus({
    lab,
    ...toGradingHistory(history),
    outdatedSteps,
    outdatedFailures: outdatedSteps,
    unprovenParts: listUnprovenParts(lab, toPassHashes(history)),
  });
  return { card, status, isTaken: !lab.elective || status.startedParts.length > 0 };
}

const findLink = (card: HTMLElement, step: string): HTMLAnchorElement | null =>
  card.querySelector(`[data-step="${step}"]`);

function markSteps({ card, status }: Card): void {
  if (status.startedParts.length > 0) card.classList.add('started');
  for (const { id, state } of status.steps) {
    const link = findLink(card, id);
    if (!link || state === 'incomplete') continue;
    // As in the editor, a step stays green until a recheck fails.
    const { look, words } = STEP_STYLES[state === 'outdated' ? 'complete' : state];
    link.className = look;
    link.lastElementChild?.replaceChildren(words);
  }
}

function invite({ card, status }: Card): void {
  const step = findStepToShow(status);
  const button = document.querySelector<HTMLAnchorElement>('.invitation a');
  if (!button) return;
  button.href = findLink(card, step)?.href ?? button.href;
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
  for (const card of cards) markSteps(card);
  const current = cards.findLast(({ status }) => status.startedParts.length > 0);
  const open =
    current &&
    findUnfinishedLab(
      cards.filter(({ isTaken }) => isTaken),
      current,
    );
  if (open) invite(open);
}
