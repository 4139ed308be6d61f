/** What a report says about a step that the student took from a worked answer. */
import { expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().useOneHost().skipTypeCheck();
const CLIENT = 'labs/lab1-rpc/client.ts';

async function gradeWithBug(): Promise<string> {
  const right = course.read(CLIENT);
  course.change(CLIENT, 'env.net.send(', 'env.net.sendTypo(');
  const { out } = await course.run(['grade', 'lab1a2']);
  course.write(CLIENT, right);
  return out;
}

test('a step is said to have passed earlier only once it has been graded', async () => {
  await course.run(['reset', 'lab1a3', '--answer', '--yes']);
  await course.run(['grade', 'lab1a1']);
  expect(await gradeWithBug()).toMatch(/A2 \(.*\) was done earlier, but/);
  expect((await course.run(['grade', 'lab1a2'])).code).toBe(0);
  expect(await gradeWithBug()).toMatch(/A2 \(.*\) passed earlier, but/);
  expect(await gradeWithBug(), 'after a failure too').toMatch(/A2 \(.*\) passed earlier, but/);
});
