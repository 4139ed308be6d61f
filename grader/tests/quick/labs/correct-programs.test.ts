import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { buildPrograms } from '../../../programs/answers/answers.ts';
import { listAlternates, variants } from '../../../programs/implementations.ts';
import { LABS } from '../../../labs/index.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const lab = findLab('lab1');

const createFolder = (): string =>
  writeFiles(createTestFolder('alternates-'), { 'guided/index.ts': '' });

test('the last worked answer is the only model among the alternates', () => {
  const [guided, hints, ...others] = listAlternates(lab, createFolder());
  expect(hints).toMatchObject({ name: 'hints', isModel: true, targets: [{ lab }] });
  expect([guided?.name, guided?.isModel]).toEqual(['guided', undefined]);
  expect(guided?.targets.map(({ part }) => part?.id)).toEqual(['A', 'B', 'C', 'D']);
  expect(others).toEqual([]);
  for (const [name, text] of buildPrograms(lab).at(-1))
    expect(fs.readFileSync(path.join(path.dirname(hints.entry), name), 'utf8')).toBe(text);
});

test('a lab whose answers are missing or incomplete has no model among its alternates', () => {
  const [first] = lab.parts;
  const withNewStep = { ...first, steps: [...first.steps, { ...first.steps[0], id: 'A9' }] };
  const folder = createFolder();
  for (const changed of [{ folder: 'lab1-deleted' }, { parts: lab.parts.with(0, withNewStep) }])
    expect(listAlternates({ ...lab, ...changed }, folder)).toMatchObject([{ name: 'guided' }]);
});

test.each(LABS)('$id has one model, and variants at the limits of its contract', (courseLab) => {
  expect(listAlternates(courseLab).filter(({ isModel }) => isModel)).toHaveLength(1);
  const names = variants(courseLab).map(({ name }) => path.posix.basename(name));
  expect(names).toEqual(expect.arrayContaining(['chattiest', 'slowest']));
});
