/** Records each step's latest result, so that showing progress doesn't have to load the tests. */
import type { Lab, Part } from '../../kit/manifest.ts';
import type { LabHistory } from '../progress/lab-history.ts';
import { NO_PASS } from '../progress/pass-history.ts';
import { createLabRecord } from './lab-record.ts';
import { readRecord } from './record-file.ts';

const FILE = 'step-results.txt';

/**
 * One line per change: `lab1 A1 passed HASH`, `lab1 B2 failed RULE`, `lab1 A2 neither`, or
 * `lab1 A2 -` if the step has no result of its own. A step's last line wins.
 */
const RECORD = createLabRecord(FILE, /^(\S+) (\S+) (passed [\da-f]{16}|failed \S+|neither|-)\s*$/);
const UNKNOWN = '-';

type StepResults = Pick<LabHistory, 'stepPasses' | 'failing'>;
type PartHistory = Pick<LabHistory, 'record' | 'passes'>;

/** Returns the hash of the code that earned all of a part's passes, if one version did. */
function findPartHash(part: Part, { record, passes }: PartHistory): string | undefined {
  const hashes = new Set(part.scenarios.map((id) => passes.get(id) ?? NO_PASS));
  if (!part.steps.every(({ id }) => record.get(id) === 'complete')) hashes.delete(NO_PASS);
  return hashes.size === 1 && !hashes.has(NO_PASS) ? [...hashes][0] : undefined;
}

/** A complete step has no result of its own after a reset or an update. Its part's is used. */
export function readStepResults(lab: Lab, history: PartHistory): StepResults {
  const saved = RECORD.read(lab.id);
  const stepPasses = new Map<string, string>();
  const failing = new Map<string, string>();
  for (const part of lab.parts)
    for (const { id } of part.steps) {
      const [kind, value = ''] = (saved.get(id) ?? UNKNOWN).split(' ');
      const isInferred = kind === UNKNOWN && history.record.get(id) === 'complete';
      const hash = isInferred ? findPartHash(part, history) : kind === 'passed' && value;
      if (hash) stepPasses.set(id, hash);
      if (kind === 'failed') failing.set(id, value);
    }
  return { stepPasses, failing };
}

/** Lists the steps that are known to have passed at some time. A worked answer's may not have. */
export const readEverPassedSteps = (lab: Lab): string[] =>
  readRecord(FILE).flatMap((line) => {
    const [labId, step = '', kind] = line.split(' ');
    return labId === lab.id && kind === 'passed' ? step : [];
  });

function formatResult(step: string, { record, stepPasses, failing }: LabHistory): string {
  if (stepPasses.has(step)) return `passed ${stepPasses.get(step)}`;
  if (failing.has(step)) return `failed ${failing.get(step)?.replaceAll(/\s+/g, '-')}`;
  return record.has(step) ? 'neither' : UNKNOWN;
}

/** Also saves an unchanged result that was only inferred, since its part may have changed. */
export function saveStepResults(lab: Lab, before: LabHistory, after: LabHistory): void {
  const saved = RECORD.read(lab.id);
  const isNew = (step: string): boolean =>
    (saved.get(step) ?? UNKNOWN) === UNKNOWN ||
    formatResult(step, before) !== formatResult(step, after);
  const steps = lab.parts.flatMap((part) => part.steps.map(({ id }) => id)).filter(isNew);
  RECORD.save(
    lab.id,
    steps.map((step) => [step, formatResult(step, after)]),
    UNKNOWN,
  );
}

export const forgetStepResults = (lab: Lab, steps: readonly string[]): void =>
  RECORD.save(
    lab.id,
    steps.map((step) => [step, UNKNOWN]),
    UNKNOWN,
  );
