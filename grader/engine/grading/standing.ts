/** Where a student is, and what comes next. Grade, hint, progress, site and editor ask here. */
import type { Unclaimed } from '../../kit/claims.ts';
import type { Part, Step } from '../../kit/manifest.ts';
import {
  findPartId,
  listBegunParts,
  listOpenRows,
  type LabFacts,
  type RowState,
} from './open-rows.ts';

export type { LabFacts };

export type StepStanding = Step & {
  readonly part: Part;
  /** An `old` step has passed with earlier code. A `broken` one has passed, and failed since. */
  readonly state: 'complete' | 'old' | 'broken' | 'open';
  /** What the last grade has found, if it has run the step. */
  readonly found: 'pass' | 'failure' | 'todo' | 'unclaimed' | undefined;
  readonly unclaimed: Unclaimed | undefined;
};

export type Standing = {
  readonly steps: readonly StepStanding[];
  /** The parts in which a grade has found code of the student's. */
  readonly begun: readonly Part[];
  /** The parts to finish: neither a challenge, nor an independent part that is left out. */
  readonly due: readonly Part[];
  /** The step to work on. There is none if all due steps have passed, with whatever code. */
  readonly next: StepStanding | undefined;
  /** The present code has passed all due steps. */
  readonly isComplete: boolean;
};

export const hasPassed = ({ state }: StepStanding): boolean =>
  state === 'complete' || state === 'old';

/** What a step lacks, if an earlier grade has found one of its faults not claimed. */
function recallUnclaimed(
  facts: LabFacts,
  part: Part,
  { claims = [] }: Step,
): Unclaimed | undefined {
  const isClaimed = (fault: string): boolean | undefined =>
    facts.claims?.get(`${part.id} ${fault}`);
  if (!claims.some((fault) => isClaimed(fault) === false)) return undefined;
  return { faults: claims.filter((fault) => !isClaimed(fault)) };
}

function judgeStep(
  facts: LabFacts,
  rows: readonly RowState[],
  part: Part,
  step: Step,
): StepStanding {
  const { record, unproven } = facts;
  const own = rows.filter(({ steps }) => steps.includes(step.id));
  const ofPart = rows.filter((row) => findPartId(row) === part.id);
  const open = own.filter(({ verdict }) => verdict !== 'pass');
  const todos = open.filter(({ verdict }) => verdict === 'not-started');
  // If nothing of a part works and its first step has a todo, its failures say only that.
  const isUnwritten =
    open.length === todos.length ||
    (!ofPart.some(({ verdict }) => verdict === 'pass') &&
      step === part.steps[0] &&
      ofPart.some((row) => row.verdict === 'not-started' && row.failure?.step === step.id));
  const { unclaimed = recallUnclaimed(facts, part, step) } =
    todos.find((row) => row.unclaimed) ?? {};
  const lack = todos.some((row) => row.unclaimed) ? 'unclaimed' : 'todo';
  const failure = isUnwritten ? lack : 'failure';
  const found = open.length > 0 ? failure : own.length > 0 ? 'pass' : undefined;
  // A grade may have run only some scenarios of a step: the record knows whether all have passed.
  const before = record ? record.get(step.id) : found === 'pass' ? 'complete' : undefined;
  const passed = unproven?.includes(step.id) ? 'old' : 'complete';
  const isBroken = before !== undefined && (found === 'failure' || open.length === 0);
  const state = before === 'complete' && open.length === 0 ? passed : isBroken ? 'broken' : 'open';
  return { ...step, part, state, found, unclaimed };
}

/** Of independent parts, those that are begun; if none is, those that were graded, or all. */
function listDueParts({ lab }: LabFacts, begun: readonly Part[], graded: readonly Part[]): Part[] {
  const chosen = [begun, graded].find((parts) => parts.length > 0) ?? lab.parts;
  return lab.parts.filter(
    (part) => !part.challenge && (!part.independent || chosen.includes(part)),
  );
}

/**
 * First what the last grade has left open. Then a step that broke, or the steps from that grade on,
 * since nobody knows whether an earlier one that was never graded is open. A step that may not be
 * claimed comes last.
 */
function chooseNext(
  facts: LabFacts,
  steps: readonly StepStanding[],
  parts: readonly Part[],
): StepStanding | undefined {
  const first = steps.find(({ found }) => found);
  const rank = (step: StepStanding): number => {
    const { id, part, state, found, claims = [] } = step;
    if (found === 'failure') return 0;
    if (found === 'todo') return part.independent ? 1 : 0;
    if (found === 'unclaimed') return 4;
    const isClaimed = claims.every((fault) => facts.claims?.get(`${part.id} ${fault}`));
    const isAhead = part.independent ? part === first?.part : id >= (first?.id ?? '');
    return (isClaimed ? 2 : 5) + (state === 'broken' || isAhead ? 0 : 1);
  };
  const open = steps.filter((step) => parts.includes(step.part) && !hasPassed(step));
  const [next] = open.toSorted((a, b) => rank(a) - rank(b));
  if (next?.found !== 'todo') return next;
  // The todo at which a scenario has ended may be that of another step.
  const row = listOpenRows(facts.lab, facts.rows ?? []).find(
    (one) => one.verdict === 'not-started' && one.steps.includes(next.id),
  );
  const named = steps.find(({ id }) => id === row?.failure?.step);
  return named ? { ...named, found: 'todo' } : next;
}

export function findStanding(facts: LabFacts): Standing {
  const { lab } = facts;
  // A scenario that could not be run says nothing about the program.
  const rows = (facts.rows ?? []).filter(({ verdict }) => verdict !== 'broken');
  const steps = lab.parts.flatMap((part) =>
    part.steps.map((step) => judgeStep(facts, rows, part, step)),
  );
  const begun = listBegunParts(facts);
  const graded = lab.parts.filter(({ id }) => rows.some((row) => findPartId(row) === id));
  const due = listDueParts(facts, begun, graded);
  // A student who grades a challenge alone wants to know where they are in it.
  const isInChallenge =
    graded.every(({ challenge }) => challenge) && rows.some(({ verdict }) => verdict !== 'pass');
  const next = chooseNext(facts, steps, isInChallenge ? graded : due);
  const isComplete = steps.every(({ part, state }) => !due.includes(part) || state === 'complete');
  return { steps, begun, due, next, isComplete };
}

/**
 * The lab to go on with: the first one that has work left, from the current one on. After the last
 * lab, the search continues with the first one.
 */
export function findOpenLab<T extends { readonly standing: Standing }>(
  labs: readonly T[],
  current: T | undefined,
): T | undefined {
  const here = current ? Math.max(0, labs.indexOf(current)) : 0;
  return [...labs.slice(here), ...labs].find(
    ({ standing }) => standing.next || !standing.isComplete,
  );
}

/** Where a link into a lab leads: to its next step, or else to the first pass that is old. */
export const findStepToOpen = ({ next, steps }: Standing): string =>
  (next ?? steps.find(({ state }) => state === 'old'))?.id ?? 'A1';
