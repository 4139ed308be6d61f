import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../kit/manifest.ts';
import type { SuiteManifest } from '../kit/suite.ts';
import { listCorrectPrograms, variants, type CorrectProgram } from '../programs/implementations.ts';
import type { SuiteEntry } from '../engine/parent/scenarios/choose-scenarios.ts';
import { UsageError } from '../util/usage-error.ts';
import { displayPath, solutionEntry, solutionFolder } from '../course/paths.ts';

type Suite = { readonly folder: string; readonly lab: Lab; readonly manifest: SuiteManifest };

/** Lists a suite's reference solutions. Their files may be missing, as in a student's copy. */
export const listReferences = ({ folder, lab, manifest }: Suite): CorrectProgram[] =>
  manifest.references.map((name) => ({
    name,
    entry: path.join(folder, name, 'index.ts'),
    targets: [{ lab }],
  }));

/** Returns the entry point of the suite's first reference solution, or else of the course's. */
export const chooseReference = (suite: Suite): string =>
  listReferences(suite)[0]?.entry ?? solutionEntry(suite.lab);

/** Lists the programs that the suite must accept, starting with its reference. */
export function listAllowedPrograms(suite: Suite): CorrectProgram[] {
  const references = listReferences(suite);
  const { lab } = suite;
  return references.length > 0 ? references : [...listCorrectPrograms(lab), ...variants(lab)];
}

/** Whether the program implements the part and the steps that the scenario tests. */
export const mustPass = ({ targets, unclaimed }: CorrectProgram, entry: SuiteEntry): boolean => {
  const { steps } = entry.scenario;
  return targets.some(
    ({ part, step }) =>
      (part === undefined || part.id === entry.part.id) &&
      (unclaimed ? !steps.some((id) => unclaimed.includes(id)) : !step || steps.includes(step)),
  );
};

/** Names each of these labs whose solution this copy of the course lacks. */
const findMissingSolutions = (labs: readonly Lab[]): string[] =>
  labs
    .filter((lab) => !fs.existsSync(solutionEntry(lab)))
    .map(
      (lab) =>
        `Checking the tests needs the solution of ${lab.id}, which is missing. ` +
        `Restore the folder ${displayPath(solutionFolder(lab))}.`,
    );

const findMissingFolders = (suite: Suite): string[] =>
  listReferences(suite)
    .filter(
      ({ entry }) => !fs.statSync(path.dirname(entry), { throwIfNoEntry: false })?.isDirectory(),
    )
    .map(({ name }) => `lab.ts: references: this copy of the suite has no folder ${name}.`);

/** Names each missing folder that is needed to run the suite's references. */
export function findMissingReferences(suite: Suite): string[] {
  const { lab, manifest } = suite;
  const solved = manifest.references.length > 0 ? lab.lower : [lab, ...lab.lower];
  return [...findMissingFolders(suite), ...findMissingSolutions(solved)];
}

/** Like `listReferences`, for callers that run them. @throws UsageError if one is missing */
export function requireReferences(suite: Suite): CorrectProgram[] {
  const [missing] = findMissingFolders(suite);
  if (missing !== undefined) throw new UsageError(missing);
  return listReferences(suite);
}
