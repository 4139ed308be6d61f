import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../../engine/paths.ts';
import { findMissingNames } from '../../support/releases/public-names.ts';
import { listReleases, readAdditions } from '../../support/releases/recording.ts';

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
