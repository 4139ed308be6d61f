import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { buildPrograms } from '../../../programs/answers/answers.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { listAlternates, variants } from '../../../programs/implementations.ts';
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

test('the last worked answer is the only model among the alternates', () => {
  const [guided, hints, ...others] = listAlternates(lab, createFolder(['guided/index.ts'], '{}'));
  expect(hints).toMatchObject({
    name: 'hints',
    isModel: true,
    isAdvisory: true,
    targets: [{ lab }],
  });
  expect([guided?.name, guided?.isModel, guided?.isAdvisory]).toEqual([
    'guided',
    undefined,
    undefined,
  ]);
  expect(guided?.targets.map(({ part }) => part?.id)).toEqual(['A', 'B', 'C', 'D']);
  expect(others).toEqual([]);
  for (const [name, text] of buildPrograms(lab).at(-1))
    expect(fs.readFileSync(path.join(path.dirname(hints.entry), name), 'utf8')).toBe(text);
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

test('a lab whose answers are missing or incomplete has no model among its alternates', () => {
  const [first] = lab.parts;
  const withNewStep = { ...first, steps: [...first.steps, { ...first.steps[0], id: 'A9' }] };
  const folder = createFolder(['guided/index.ts'], '{}');
  for (const changed of [{ folder: 'lab1-deleted' }, { parts: lab.parts.with(0, withNewStep) }])
    expect(listAlternates({ ...lab, ...changed }, folder)).toMatchObject([{ name: 'guided' }]);
});

test.each(LABS)('$id has one model, and variants at the limits of its contract', (courseLab) => {
  expect(listAlternates(courseLab).filter(({ isModel }) => isModel)).toHaveLength(1);
  expect(variants(courseLab).filter(({ isAdvisory }) => isAdvisory).length).toBeGreaterThanOrEqual(
    2,
  );
});
