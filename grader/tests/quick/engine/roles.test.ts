import { expect, test } from 'vitest';
import { UsageError } from '../../../engine/base/usage-error.ts';
import { listAlternates, variants } from '../../../engine/programs/implementations.ts';
import { LABS } from '../../../labs/index.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const lab = findLab('lab1');

const createFolder = (files: readonly string[], roles: string): string =>
  writeFiles(createTestFolder('roles-'), {
    ...Object.fromEntries(files.map((file) => [file, ''])),
    'roles.json': roles,
  });

test("the declaration, not a variant's name, decides whether `suite check` only warns", () => {
  const names = ['chattiest', 'choice-batches', 'four-designs', 'lazy', 'novel', 'slowest'];
  const folder = createFolder(
    names.map((name) => `part-a/${name}.ts`),
    '{ "part-a/lazy": "extreme", "part-a/novel": "choice" }',
  );
  const programs = variants(lab, folder);
  expect(programs).toHaveLength(names.length);
  const advisory = programs.filter(({ isAdvisory }) => isAdvisory);
  expect(advisory.map(({ name }) => name)).toEqual(['part-a/lazy', 'part-a/novel']);
});

test("the declaration, not an alternate's name, decides whether it is a model", () => {
  const folder = createFolder(['guided/index.ts', 'hints/index.ts'], '{ "guided": "model" }');
  const [guided, hints, ...others] = listAlternates(lab, folder);
  expect(guided).toMatchObject({ isModel: true, isAdvisory: true, targets: [{ lab }] });
  expect([hints?.name, hints?.isModel, hints?.isAdvisory]).toEqual(['hints', undefined, undefined]);
  expect(hints?.targets.map(({ part }) => part?.id)).toEqual(['A', 'B', 'C', 'D']);
  expect(others).toEqual([]);
});

test.each([
  ['{ "part-a/slowest": "extreme" }', 'declares "part-a/slowest", but there is no such program'],
  ['{ "part-a/lazy": "slow" }', 'roles.json cannot be read: "part-a/lazy": '],
  ['{ "part-a/lazy": ', 'roles.json cannot be read: '],
])('the declaration %s is an error', (roles, message) => {
  const folder = createFolder(['part-a/lazy.ts'], roles);
  expect(() => variants(lab, folder)).toThrow(UsageError);
  expect(() => variants(lab, folder)).toThrow(message);
});

test('renaming a declared alternate is an error', () => {
  const folder = createFolder(['guided/index.ts'], '{ "hints": "model" }');
  expect(() => listAlternates(lab, folder)).toThrow('declares "hints", but there is no such');
});

test.each(LABS)(
  '$id declares one model, and variants at the limits of its contract',
  (courseLab) => {
    expect(listAlternates(courseLab).filter(({ isModel }) => isModel)).toHaveLength(1);
    expect(
      variants(courseLab).filter(({ isAdvisory }) => isAdvisory).length,
    ).toBeGreaterThanOrEqual(2);
  },
);
