import fs from 'node:fs';
import { expect, test } from 'vitest';
import { Course } from '../../../support/cli/bad-input/course.ts';

const LAB = 'labs/lab1-rpc';
const course = new Course().shorten().useOneHost();

test('grading and type errors work with CRLF files and an accented path', async () => {
  for (const file of fs.readdirSync(course.path(LAB)).filter((name) => name.endsWith('.ts')))
    course.write(`${LAB}/${file}`, course.read(`${LAB}/${file}`).replaceAll('\n', '\r\n'));
  const wrong = ["export const count: number = 'three';", 'export const f = () => process.pid;'];
  course.change(`${LAB}/client.ts`, /$/, `\r\n${wrong.join('\r\n')}\r\n`);
  const { code, out } = await course.run(['grade', 'lab1a']);
  const line = course.read(`${LAB}/client.ts`).split('\r\n').length - 2;
  expect(out.split('\n').filter((one) => /type|error|Cannot/i.test(one))).toEqual([
    '2 type errors (graded anyway):',
    `  ${LAB}/client.ts:${line}:14: Type 'string' is not assignable to type 'number'.`,
    `  ${LAB}/client.ts:${line + 1}:24 (inside f): Cannot find name 'process'.`,
  ]);
  expect(out).toContain('RPC: 25/25');
  expect(code).toBe(0);
});
