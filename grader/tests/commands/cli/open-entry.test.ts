import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { handIn } from '../../programs/engine/cheats/hand-in.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { editSource } from '../../../tools/edit-source.ts';

/** Returns the output of `npm run open TARGET` for the program at `entry`. */
function openTests(target: string, entry: string): string {
  const args = [path.join(ROOT, 'grader/start.mjs'), 'open', target, '--entry', entry, '--trust'];
  const env = { ...process.env, NO_COLOR: '1' };
  return spawnSync(process.execPath, args, { encoding: 'utf8', env }).output.join('');
}

test('npm run open can test a program in another folder', () => {
  const folder = createTestFolder('my-program-');
  const entry = handIn(findLab('lab4'), folder);
  // Part A doesn't need this file, so the skeleton can stand in for it.
  fs.rmSync(path.join(folder, 'clerk.ts'));
  fs.appendFileSync(
    path.join(folder, 'store.ts'),
    "export { MAX_ENTRIES } from '../lab3-raft/types.ts';",
  );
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

test.each([
  // Lab 1's test runs the program in a scenario, while Lab 5's file imports it directly.
  [
    'lab1',
    'client.ts',
    'void (async () => { for (;;) await 0; })();',
    /× .*A3: .*\n.*The test used 5 s of CPU time/,
  ],
  [
    'lab5',
    'balance.ts',
    'for (const all = []; ; ) all.push(new Uint8Array(1e6).fill(1));',
    /Loading this file .* 512 MiB/,
  ],
])('the open tests of %s fail if %s runs `%s`', (lab, file, loop, message) => {
  const entry = handIn(findLab(lab), createTestFolder('my-program-'), {
    change: (right) => ({ [file]: loop + right(file) }),
  });
  const output = openTests(`${lab}a`, entry);
  expect(output).toMatch(message);
  expect(output).toMatch(/Test Files +1 failed/);
});
