/** Records a hash of the code that last passed each scenario, or failed each step. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { Lab, Part } from '../../kit/manifest.ts';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { hasMixedBases, NO_PASS, type PassHashes } from '../progress/pass-history.ts';
import { readPlainFile } from '../../util/plain-file.ts';
import { toStableText } from '../../course/skeletons.ts';
import { isTestFile } from '../../util/test-file.ts';
import { labFolder } from '../../course/paths.ts';
import { listDependencyLabs } from '../../engine/parent/submission/dependency-labs.ts';
import { createLabRecord } from './lab-record.ts';
import type { StepRecord } from './step-record.ts';

/**
 * One line per change, such as `lab1 1b-ghost 1f0c…`. A scenario's last line wins, and a pass
 * without a hash counts as out of date. `mixed:A` in place of a scenario marks a part whose
 * steps may have passed on different earlier labs.
 */
const RECORD = createLabRecord('stamps.txt', /^(\S+) (\S+) ([\da-f]{16}|-)\s*$/);
/** A step's latest failure has a line such as `lab1 failed:B4 1f0c…`. */
const FAILED = 'failed:';

/** Tests, plays (demos) and tool files don't affect grading, so they aren't hashed. */
const NON_PROGRAM_FILES = /^(\..*|node_modules|plays|play\.ts|worked-example\.ts)$/;

export function listProgramFiles(folder: string): string[] {
  let entries: fs.Dirent[];
  try {
    entries = fs.readdirSync(folder, { withFileTypes: true });
  } catch {
    // Ignore an unreadable folder. Grading will report the error.
    return [];
  }
  return entries.flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (NON_PROGRAM_FILES.test(entry.name) || isTestFile(entry.name)) return [];
    if (entry.isDirectory()) return listProgramFiles(file);
    return /\.([cm]?[jt]s|json)$/.test(entry.name) ? [file] : [];
  });
}

export function readProgramText(file: string): string {
  try {
    return normalizeLineEnds(readPlainFile(file).text ?? '');
  } catch {
    return '';
  }
}

/** Hashes the student's current code for a lab and the labs that it depends on. */
export function hashLabCode(lab: Lab): string {
  const hash = createHash('sha256');
  for (const folder of [lab, ...listDependencyLabs(lab)].map(labFolder))
    for (const file of listProgramFiles(folder).toSorted()) {
      const name = toPosixPath(path.relative(folder, file));
      const text = toStableText(`labs/${path.basename(folder)}/${name}`, readProgramText(file));
      hash.update(`${name}\0${text}\0`);
    }
  return hash.digest('hex').slice(0, 16);
}

/** A hash that matches no code. */
export const UNKNOWN_CODE = '0'.repeat(16);

/**
 * Hashes the code before it's bundled. Call the returned function after bundling to get the hash.
 * If the code was edited in between, we can't tell which version ran, so the function returns
 * `UNKNOWN_CODE`.
 */
export function trackCodeHash(lab: Lab): () => string {
  const before = hashLabCode(lab);
  let confirmed: string | undefined;
  return () => (confirmed ??= hashLabCode(lab) === before ? before : UNKNOWN_CODE);
}

export const readPassHashes = (lab: Lab): PassHashes =>
  new Map([...RECORD.read(lab.id)].filter(([key]) => !key.startsWith(FAILED)));

/** Lists the steps whose latest failure didn't come from `codeHash`, or else the current code. */
export function findOutdatedFailures(lab: Lab, codeHash?: string): string[] {
  const failures = [...RECORD.read(lab.id)].filter(([key]) => key.startsWith(FAILED));
  if (failures.length === 0) return [];
  const current = codeHash ?? hashLabCode(lab);
  return failures.flatMap(([key, hash]) => (hash === current ? [] : key.slice(FAILED.length)));
}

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

/**
 * Lists the parts that need regrading. A complete part is listed unless the current code has passed
 * all its scenarios. A part with only some complete steps is listed if it has no recorded pass, or
 * if any of its passes came from other code.
 */
export function findOutdatedParts(lab: Lab, steps: StepRecord): Part[] {
  const started = lab.parts.filter((part) =>
    part.steps.some(({ id }) => steps.get(id) === 'complete'),
  );
  if (started.length === 0) return [];
  const [currentHash, hashes] = [hashLabCode(lab), readPassHashes(lab)];
  return started.filter((part) => {
    const partHashes = part.scenarios.map((id) => hashes.get(id) ?? NO_PASS);
    const isComplete = part.steps.every(({ id }) => steps.get(id) === 'complete');
    if (isComplete && hasMixedBases(part, hashes)) return true;
    const toCheck = isComplete ? partHashes : partHashes.filter((codeHash) => codeHash !== NO_PASS);
    return toCheck.length === 0 || toCheck.some((codeHash) => codeHash !== currentHash);
  });
}
