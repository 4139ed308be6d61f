import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../../engine/paths.ts';
import { findMissingNames } from '../../support/releases/public-names.ts';
import { listReleases, readAdditions, readArchive } from '../../support/releases/recording.ts';

const RELEASES = listReleases();
const INVENTED = [
  '#kit: runScenario gone',
  '#kit runScenario: (0) (1) (2)',
  '#kit/lab1 BankStory () nemesis: drop lose mislay',
  'solutions/lab1-rpc/moved.ts: createClient',
];

/**
 * The names missing from each list. They're computed in one call to avoid recompiling the course.
 */
let missing: string[][];
beforeAll(() => {
  missing = findMissingNames(ROOT, [
    ...RELEASES.map((one) => readAdditions(one, 'names')),
    INVENTED,
  ]);
});

test.each(RELEASES)('no export, member or argument of %s has disappeared', (release) => {
  expect(missing[RELEASES.indexOf(release)]).toEqual([]);
});

test('a missing name is reported, however deeply it is nested', () => {
  expect(missing.at(-1)).toEqual([
    '#kit: gone',
    '#kit runScenario: (2)',
    '#kit/lab1 BankStory () nemesis: mislay',
    'solutions/lab1-rpc/moved.ts: createClient',
  ]);
});

test.each(['#kit', '#kit/lab1', '#kit/lab3', '#kit/mutant'])(
  "the file that a 1.5.0 suite's tsconfig.json gives for %s has the same exports",
  async (name) => {
    const tsconfig = readArchive('1.5.0')['released/suite-lab1/tsconfig.json'];
    const [file] = JSON.parse(Buffer.from(tsconfig).toString()).compilerOptions.paths[name];
    const older = await import(path.join(ROOT, 'released/suite-lab1', file));
    expect({ ...older }).toEqual({ ...(await import(name)) });
  },
);
