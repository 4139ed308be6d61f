import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';

/** Runs in plain Node, like `start.mjs`. */
const SCRIPT = `
  const { BUNDLED, importBundledCli } = await import('./grader/bundled-cli.mjs');
  const missing = [];
  for (const name of [...BUNDLED, 'bench'])
    if (!(await importBundledCli(process.cwd(), name))?.main) missing.push(name);
  console.log(missing.join());
`;

// A command with a broken bundle falls back to its sources, so the only symptom is a slow start.
test('each command that should start from a bundle has one', async () => {
  const args = ['--input-type=module', '--eval', SCRIPT];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: ROOT });
  expect(stdout).toBe('bench\n');
});
