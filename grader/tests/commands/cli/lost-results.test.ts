import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';

const START = path.join(ROOT, 'grader/start.mjs');
const [program, output] = [createSharedFolder('program-'), createSharedFolder('output-')];

test.each(['grade', 'replay'])("a closed pipe doesn't make a failing %s succeed", async (name) => {
  const client = "export function createClient() { throw new Error('a bug'); }";
  fs.writeFileSync(path.join(program, 'client.ts'), client);
  const args = [START, name, '1a-first-call', '--entry', program];
  const child = spawn(process.execPath, args);
  child.stdout.destroy();
  child.stderr.destroy();
  expect(await once(child, 'exit')).toEqual([1, null]);
});

test("a MapReduce job doesn't delete an earlier output that is its input", () => {
  const input = path.join(output, 'out-0');
  fs.writeFileSync(input, 'a 1\n');
  const args = [START, 'mapreduce', 'wc', input, '--solution', '--out', output];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, expect.stringContaining('would replace')]);
  expect(fs.readFileSync(input, 'utf8')).toBe('a 1\n');
});
