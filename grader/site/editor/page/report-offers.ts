/** The buttons above a report: ways into a failure, and ways on from a pass. */
import { VERDICT_EXPLANATIONS } from '../../../formats/text/verdict-explanations.ts';
import type { PageResult } from '../grading/page-grade.ts';
import { nameLab } from '../text/commands.ts';
import type { ReportContext, ReportPiece } from '../text/report-pieces.ts';
import { button, html, openDialog, type Act } from './elements.ts';
import type { Guide } from './guide.ts';
import type { StorageGuard } from './storage-guard.ts';

type OfferContext = {
  readonly guide: Guide;
  readonly guard: StorageGuard;
  readonly place: ReportContext;
  readonly act: Act;
};

/** Creates the buttons for investigating the first failure. */
export function createFailureButtons(result: PageResult, guide: Guide, act: Act): HTMLElement[] {
  const [first] = result.failed;
  if (!first || result.grade.buildErrors) return [];
  const { scenario, step } = first;
  const row = result.grade.rows.find(({ id }) => id === scenario);
  const rule = row?.failure?.violation?.rule ?? '';
  const word = rule || (row?.verdict ?? '');
  const meaning = VERDICT_EXPLANATIONS[word];
  const explain = (): void => void openDialog(word, html('p', {}, meaning ?? ''));
  const showHint = (): void => {
    guide.showStep(step);
    guide.showHint();
  };
  return [
    ...(result.runs[scenario]
      ? [button('Show the run', () => act({ kind: 'run', scenario }))]
      : []),
    ...(guide.hasRule(rule) ? [button(`Explain ${rule}`, () => act({ kind: 'rule', rule }))] : []),
    ...(meaning === undefined ? [] : [button(`What “${word}” means`, explain)]),
    button(`Hint for ${step}`, showHint),
  ];
}

/** Returns the step to continue to, if the current step is complete and nothing failed. */
function findNextStep(
  { grade, history, next, failed }: PageResult,
  guide: Guide,
): PageResult['next'] {
  const rows = grade.stopped ? [] : grade.rows.filter(({ steps }) => steps.includes(guide.step));
  const isDone = rows.length > 0 && history.steps[guide.step] === 'complete';
  return isDone && failed.length === 0 ? next : undefined;
}

/** Creates a button for what comes next. */
function createNextButton(result: PageResult, guide: Guide, act: Act): HTMLElement[] {
  const { partToCheck: part } = result;
  if (part !== undefined) {
    const grade = (): void => act({ kind: 'grade', selection: { part } });
    return [button(`Check all of part ${part}`, grade, { class: 'primary' })];
  }
  const next = findNextStep(result, guide);
  if (!next) return [];
  const text = `Continue to step ${next.id}: ${next.title}`;
  const goOn = (): void => {
    guide.continueTo(next.id);
    offer.remove();
  };
  const offer = button(text, goOn, { class: 'primary' });
  return [offer];
}

/** Whether a line of the report offers to grade what `createNextButton` already leads to. */
export function repeatsNextButton(
  line: readonly ReportPiece[],
  result: PageResult,
  guide: Guide,
): boolean {
  const next = result.partToCheck ?? findNextStep(result, guide)?.id;
  return line.some(({ action }) => {
    if (action?.kind !== 'grade' || action.selection.isOnReference) return false;
    return next !== undefined && (action.selection.step ?? action.selection.part) === next;
  });
}

/** If a part passes only on the reference, offers its failure on the student's own earlier labs. */
function createOwnFailureOffers({ grade }: PageResult, place: ReportContext, act: Act) {
  const { ownFailure, culprit, replacedLabs = [] } = grade.fallbacks?.[0] ?? {};
  if (!ownFailure) return [];
  const labs = culprit === undefined ? replacedLabs : [culprit];
  const show = (): void => act({ kind: 'run', scenario: ownFailure.id });
  return [
    button(`Show the failure on your ${labs.map(nameLab).join(' and ')}`, show),
    ...labs
      .filter((lab) => place.labs.some(({ id }) => id === lab))
      .map((lab) =>
        html('a', { href: `${lab}-editor.html`, target: '_blank' }, `Open ${nameLab(lab)}`),
      ),
  ];
}

function createRunButton({ grade, failed }: PageResult, act: Act): HTMLElement[] {
  const scenario = grade.rows.find(({ verdict }) => verdict === 'pass')?.id;
  if (scenario === undefined || failed.length > 0 || grade.fallbacks) return [];
  return [button('Show a run', () => act({ kind: 'run', scenario }))];
}

export const createOffers = (
  result: PageResult,
  { guide, guard, place, act }: OfferContext,
): HTMLElement[] => [
  ...createFailureButtons(result, guide, act),
  ...createNextButton(result, guide, act).flatMap((next) => guard.addDownload(next)),
  ...createOwnFailureOffers(result, place, act),
  ...createRunButton(result, act),
];
