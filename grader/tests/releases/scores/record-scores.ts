/**
 * Grades the newest release's submissions with that release, and stores the verdicts:
 * `npx tsx grader/tests/releases/scores/record-scores.ts`. It needs the git history.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { installPackages } from '../../../course/install/install-packages.mjs';
import { ROOT } from '../../../course/paths.ts';
import { findCommit, listReleases } from '../../support/releases/recording.ts';
import { gradePlan, runScript } from './grade-plan.ts';
import { importFrom } from './import-from.ts';
import { writeRecordedScores } from './recorded-scores.ts';

const [release] = listReleases().slice(-1);
using checkout = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'release-'));
execFileSync('git', ['clone', '--quiet', '--shared', '--no-checkout', ROOT, checkout.path]);
execFileSync('git', ['checkout', '--quiet', findCommit(release)], { cwd: checkout.path });
// An upgraded package could change a score too, so the release gets its own.
await installPackages(checkout.path, `the packages of ${release}`);

const labs = [];
for (const { id } of (await importFrom(checkout.path, 'labs/index.ts')).LABS) {
  const plan = await runScript('plan-submissions.ts', checkout.path, id);
  const verdicts = await gradePlan(checkout.path, release, id, plan);
  console.log(`${id}: ${Object.keys(verdicts).length} verdicts`);
  labs.push({ id, plan, verdicts });
}
writeRecordedScores({ release, labs });
