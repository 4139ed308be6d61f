import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { bundleArchive, compareWithLater } from '../../support/releases/repeated-code.ts';
import { listReleases } from '../../support/releases/recording.ts';

const SUITE = {
  'suite/lab.ts': "import { n } from './n.ts'; import { f } from '#kit'; export default f(n);",
  'suite/n.ts': 'export const n = 1;',
  'suite/tsconfig.json': '{}',
  'suite/data.txt': 'a',
};

const bundle = (texts) =>
  bundleArchive(
    Object.fromEntries(Object.entries(texts).map(([file, text]) => [file, strToU8(text)])),
  );

test('comments, types, layout and tsconfig.json make no difference', async () => {
  const changes = {
    'suite/n.ts': '// One.\nexport const n: number =\n1',
    'suite/tsconfig.json': '',
  };
  expect(await bundle({ ...SUITE, ...changes })).toEqual(await bundle(SUITE));
});

test.each([
  ['an imported value', 'suite/lab.ts', { 'suite/n.ts': 'export const n = 2;' }],
  [
    'a name from the course',
    'suite/lab.ts',
    { 'suite/lab.ts': SUITE['suite/lab.ts'].replace('{ f }', '{ g as f }') },
  ],
  ['a data file', 'suite/data.txt', { 'suite/data.txt': 'b' }],
])('%s makes a difference to %s', async (_, file, changes) => {
  expect((await bundle({ ...SUITE, ...changes }))[file]).not.toEqual((await bundle(SUITE))[file]);
});

test('any later release with the same files stands in for an earlier one', async () => {
  // 1.0.0 is the same as the oldest in having no game. The newest differs.
  const isRepeated = await compareWithLater('pre-1.0');
  expect(isRepeated(/^released\/game\.json$/)).toBe(true);
  expect(isRepeated(/^labs\//)).toBe(false);
});

test('the newest release is never skipped', async () => {
  const isRepeated = await compareWithLater(listReleases().at(-1));
  expect(isRepeated(/^labs\//)).toBe(false);
});
