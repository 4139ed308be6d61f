import { expect, test } from 'vitest';
import { createLabs } from '../../../kit/manifest.ts';
import { lab1 } from '../../../labs/lab1-rpc/lab.ts';
import { lab7 } from '../../../labs/lab7-project/lab.ts';

const isElectiveIn = (...handout: string[]): boolean | undefined =>
  createLabs([lab1, lab7], ({ id }) => handout.includes(id)).at(-1)?.elective;

test('a lab is an elective only if the course also has a required lab', () => {
  expect([isElectiveIn('lab1', 'lab7'), isElectiveIn('lab7')]).toEqual([true, false]);
});
