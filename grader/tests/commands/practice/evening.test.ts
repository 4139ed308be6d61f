import fs from 'node:fs';
import { expect, test } from 'vitest';
import { parseSavedFailure } from '../../../practice/saved/failure-format.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { LABS } from '../../../labs/index.ts';
import type { SavedFailure } from '../../../engine/parent/score/saved-failure.ts';

const course = new Course().skipTypeCheck().useOneHost();

const readFailure = (name: string): SavedFailure =>
  parseSavedFailure(course.read(`.grades/failures/${name}`), name, LABS);

test('replay shrinks an unshrunk failure the same way that grading does', async () => {
  const entry = ['--entry', 'grader/labs/lab1-rpc/starting-points/b2-given-server.ts'];
  await course.run(['grade', 'lab1b', '--seeds', '2', ...entry]);
  const names = fs.readdirSync(course.path('.grades/failures'));
  expect(names.filter((name) => !readFailure(name).isUnshrunk)).toHaveLength(1);
  const long = readFailure('1b-swarm.json');
  const { out } = await course.run(['replay', '.grades/failures/1b-swarm.json']);
  expect(out).toContain(`✗ ${long.rule}`);
  expect(out).not.toContain('has changed');
  const short = readFailure('1b-swarm.json');
  expect(short.marks.length).toBeLessThan(long.marks.length / 2);
  await course.run(['grade', '1b-swarm', ...entry]);
  expect(readFailure('1b-swarm.json')).toEqual(short);
});
