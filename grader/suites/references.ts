import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../kit/manifest.ts';
import type { SuiteManifest } from '../kit/suite.ts';
import { UsageError } from '../util/usage-error.ts';
import type { CorrectProgram } from '../programs/implementations.ts';
import { solutionEntry } from '../course/paths.ts';

type Suite = { readonly folder: string; readonly lab: Lab; readonly manifest: SuiteManifest };

/** Lists a suite's reference solutions. Their files may be missing, as in a student's copy. */
export const listReferences = ({ folder, lab, manifest }: Suite): CorrectProgram[] =>
  manifest.references.map((name) => ({
    name,
    entry: path.join(folder, name, 'index.ts'),
    targets: [{ lab }],
  }));

/**
 * Returns the entry point of the suite's first reference solution, defaulting to the course's
 * solution. Returns undefined if the solution's files are missing.
 */
export function findReferenceEntry(suite: Suite): string | undefined {
  const entry = listReferences(suite)[0]?.entry ?? solutionEntry(suite.lab);
  const required = [entry, ...suite.lab.lower.map(solutionEntry)];
  return required.every((file) => fs.existsSync(path.dirname(file))) ? entry : undefined;
}

/** Like `listReferences`, for callers that run them. @throws UsageError if one is missing */
export function requireReferences(suite: Suite): CorrectProgram[] {
  const references = listReferences(suite);
  for (const { name, entry } of references)
    if (!fs.statSync(path.dirname(entry), { throwIfNoEntry: false })?.isDirectory())
      throw new UsageError(`lab.ts: references: this copy of the suite has no folder ${name}.`);
  return references;
}
