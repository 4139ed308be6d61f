import { expect, test } from 'vitest';
import { createLabs } from '../../../kit/manifest.ts';
import { lab1 } from '../../../labs/lab1-rpc/lab.ts';
import { lab7 } from '../../../labs/lab7-project/lab.ts';

const isElectiveIn = (...handout: string[]): boolean | undefined =>
  createLabs([lab1, lab7], ({ id }) => handout.includes(id)).at(-1)?.elective;

test('a lab is an elective only if the course also has a required lab', () => {
  expect([isElectiveIn('lab1', 'lab7'), isElectiveIn('lab7')]).toEqual([true, false]);
});

const PART = { id: 'A', title: 'lock', points: 100, files: [], scenarios: ['8a-one'] };
const LAB = { id: 'lab8', folder: 'lab8-locks', title: 'Locks', parts: [PART] };

test('a manifest states only what is its own', () => {
  const parts = [PART, { ...PART, id: 'B', hours: 2, steps: ['one', 'two'], scenarios: [] }];
  expect(createLabs([{ ...LAB, parts }])[0]).toMatchObject({
    seeds: { story: 8, swarm: 20 },
    given: ['types.ts', 'index.ts'],
    example: { scenario: '8a-one' },
    parts: [
      { steps: [{ id: 'A1', title: 'lock' }] },
      { hours: '2', steps: [{ id: 'B1' }, { id: 'B2' }] },
    ],
  });
});

test.each([
  [{ title: undefined }, 'title: this field is missing'],
  [{ seed: 3 }, 'seed: there is no such field'],
  [{ seeds: { story: 0 } }, 'seeds.story: Too small'],
  [{ id: 'lab10' }, 'id: expected lab and one digit'],
  [{ id: 'lab1' }, 'id: there is already a lab1'],
  [{ parts: [{ ...PART, steps: 'one' }] }, 'parts[0].steps: expected up to nine titles'],
  [{ parts: [PART, PART] }, 'parts: there are two parts A'],
  [{ parts: [PART, { ...PART, id: 'B' }] }, 'scenarios: 8a-one is listed twice'],
])('a manifest with %j gets an error that names the file and the field', (fields, text) => {
  expect(() => createLabs([lab1, { ...LAB, ...fields }])).toThrow(
    `grader/labs/lab8-locks/lab.ts: ${text}`,
  );
});
