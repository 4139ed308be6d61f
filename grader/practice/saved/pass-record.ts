/** Records a hash of the code that last passed each scenario, or failed each step. */
import type { Lab } from '../../kit/manifest.ts';
import { NO_PASS, type PassHashes } from '../progress/pass-history.ts';
import { createLabRecord } from './lab-record.ts';
import { hashLabCode } from './program-files.ts';
import { listOutdatedFailures } from '../progress/lab-history.ts';

/**
 * One line per change, such as `lab1 1b-ghost 1f0c…`. A scenario's last line wins, and a pass
 * without a hash counts as out of date. `mixed:A` in place of a scenario marks a part whose
 * steps may have passed on different earlier labs.
 */
const RECORD = createLabRecord('stamps.txt', /^(\S+) (\S+) ([\da-f]{16}|-)\s*$/);
/** A step's latest failure has a line such as `lab1 failed:B4 1f0c…`. */
const FAILED = 'failed:';

export const readPassHashes = (lab: Lab): PassHashes =>
  new Map([...RECORD.read(lab.id)].filter(([key]) => !key.startsWith(FAILED)));

export const readFailureHashes = (lab: Lab): PassHashes =>
  new Map(
    [...RECORD.read(lab.id)]
      .filter(([key]) => key.startsWith(FAILED))
      .map(([key, hash]) => [key.slice(FAILED.length), hash]),
  );

/** Lists the steps whose latest failure didn't come from `codeHash`, or else the current code. */
export const findOutdatedFailures = (lab: Lab, codeHash = hashLabCode(lab)): string[] =>
  listOutdatedFailures({ stepFailures: readFailureHashes(lab) }, codeHash);

export function recordFailureHashes(
  lab: Lab,
  updates: readonly (readonly [string, string])[],
): void {
  recordPassHashes(
    lab,
    updates.map(([step, codeHash]) => [FAILED + step, codeHash]),
  );
}

export function recordPassHashes(lab: Lab, updates: readonly (readonly [string, string])[]): void {
  RECORD.save(lab.id, updates, NO_PASS);
}
