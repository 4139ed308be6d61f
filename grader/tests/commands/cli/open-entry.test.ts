import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../engine/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { handIn } from '../../programs/engine/cheats/hand-in.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { editSource } from '../../../tools/edit-source.ts';

/** Returns the output of `npm run open TARGET` for the program at `entry`. */
function openTests(target: string, entry: string): string {
  const args = [path.join(ROOT, 'grader/start.mjs'), 'open', target, '--entry', entry];
  const env = { ...process.env, NO_COLOR: '1' };
  return spawnSync(process.execPath, args, { encoding: 'utf8', env }).stdout;
}

test('npm run open can test a program in another folder', () => {
  const folder = createTestFolder('my-program-');
  const entry = handIn(findLab('lab4'), folder);
  // Part A doesn't need this file, so the skeleton can stand in for it.
  fs.rmSync(path.join(folder, 'clerk.ts'));
  expect(openTests('lab4a', entry)).toMatch(/Tests +(\d+) passed \(\1\)/);
});

test('a failing test is skipped while its step still has a TODO', () => {
  const folder = createTestFolder('my-program-');
  const askOnce = (comment: string): string =>
    handIn(findLab('lab1'), folder, {
      change: (right) => {
        const client = editSource(right('client.ts'), 'this.mayAskAgain(call);', 'attempt === 0;');
        return { 'client.ts': comment + client };
      },
    });
  expect(openTests('lab1a', askOnce('// TODO A3: try again.\n'))).toMatch(
    /\[step A3 is still a TODO .*: \S+client.ts:1\]/,
  );
  expect(openTests('lab1a', askOnce(''))).toContain('c1 breaks keeps-trying');
});
