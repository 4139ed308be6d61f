import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { LABS } from '../../../labs/index.ts';
import { listReleases } from '../../support/releases/recording.ts';

const labs = LABS.map(({ id }) => id);

test.each([
  ['programs/labs/correct', labs],
  ['programs/labs/digests', labs],
  ['programs/labs/mutants', labs],
  ['programs/labs/starting-points', labs],
  ['releases/by-release', listReleases().slice(-1)],
])('%s has a test file for each of %j', (folder, ids) => {
  for (const id of ids) {
    const file = path.join(ROOT, 'grader/tests', folder, `${id}.test.ts`);
    expect(fs.readFileSync(file, 'utf8')).toMatch(new RegExp(`\\('${id}'[,)]`));
  }
});
