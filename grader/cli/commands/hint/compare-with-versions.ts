import { labFolder } from '../../../course/paths.ts';
import type { FindChanges } from '../../../engine/parent/evidence/code-changes.ts';
import type { SuiteEntry } from '../../../engine/parent/scenarios/suite.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { compareWithLastPass } from '../../../practice/progress/last-pass.ts';
import { findStepHashes } from '../../../practice/progress/pass-history.ts';
import { readStartEvidence } from '../../../practice/saved/start-record.ts';
import { decodeSource } from '../../../util/plain-file.ts';
import { Snapshot } from '../../../util/snapshot.ts';
import { listPassingVersions, readProgramBytes } from '../reset/passing-versions.ts';
import { readSavedProgress } from '../reset/reset-progress.ts';

/** Prepares to compare the lab's files with the saved versions, unless they can't be read. */
export function compareWithVersions(
  lab: Lab,
  suite: readonly SuiteEntry[],
): FindChanges | undefined {
  const readTexts = (source: string | Snapshot): Map<string, string> =>
    new Map(
      [...readProgramBytes(lab, source)].map(([name, bytes]) => [
        `labs/${lab.folder}/${name}`,
        decodeSource(bytes),
      ]),
    );
  try {
    const versions = listPassingVersions(lab).map((folder) => {
      const { codeHash, passes = {} } = readSavedProgress(folder) ?? {};
      const hashes = findStepHashes(lab, suite, new Map(Object.entries(passes)));
      const steps = [...hashes.keys()].filter((step) => hashes.get(step) === codeHash);
      return { steps, files: readTexts(folder) };
    });
    const current = new Snapshot([labFolder(lab)]);
    const evidence = { ...readStartEvidence(lab, current), files: readTexts(current) };
    return compareWithLastPass(versions, evidence);
  } catch {
    return undefined;
  }
}
