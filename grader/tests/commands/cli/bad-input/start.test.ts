import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../../../course/paths.ts';
import { createSharedFolder, writeFiles } from '../../../support/temp-folder.ts';

const SYSTEM = `${process.platform}-${process.arch}`;

/** A minimal course with only the grader's .mjs files, enough to run a command's startup code. */
const folder = createSharedFolder('100%-');
beforeAll(() => {
  const filter = (file: string): boolean =>
    path.basename(file) !== 'node_modules' &&
    (file.endsWith('.mjs') || fs.statSync(file).isDirectory());
  fs.cpSync(path.join(ROOT, 'grader'), path.join(folder, 'grader'), { recursive: true, filter });
});

const write = (file: string, text: string): string => writeFiles(folder, { [file]: text });

/**
 * Writes these packages' manifests to node_modules, and runs the command. Returns 'started', or the
 * exit code and the error message.
 */
async function startWith(
  installed: Readonly<Record<string, object | string>>,
  command = 'grade',
): Promise<string> {
  fs.rmSync(path.join(folder, 'node_modules'), { recursive: true, force: true });
  write('package.json', JSON.stringify({ type: 'module', dependencies: { tsx: '1', zod: '1' } }));
  for (const [name, manifest] of Object.entries(installed)) {
    const text = typeof manifest === 'string' ? manifest : JSON.stringify({ name, ...manifest });
    write(`node_modules/${name}/package.json`, text);
  }
  write('node_modules/tsx/api.js', 'export const register = () => process.exit(0);\n');
  const start = path.join(folder, 'grader/start.mjs');
  const ended = promisify(execFile)(process.execPath, [start, command]);
  return ended.then(
    () => 'started',
    ({ code, stderr }: { code: number; stderr: string }) => `${code}: ${stderr.trim()}`,
  );
}

const tsx = { type: 'module', exports: { './esm/api': './api.js' } };
const NO_LOCK = 'There is no package-lock.json to install them from. Restore it, or run';

test('without a lock file, missing or wrong-platform packages are reported', async () => {
  const advice = `${NO_LOCK} \`npm install\` in ${fs.realpathSync(folder)}.`;
  const esbuild = {
    optionalDependencies: { [`@esbuild/${SYSTEM}`]: '1', '@esbuild/other-z80': '1' },
  };
  const needy = { ...tsx, dependencies: { esbuild: '1' } };
  expect(await startWith({ tsx })).toBe(`2: Some packages are missing: zod. ${advice}`);
  expect(await startWith({ tsx: needy, zod: {} })).toBe(
    `2: Some packages are missing: esbuild. ${advice}`,
  );
  expect(await startWith({ tsx, zod: '{' })).toBe(
    `2: The packages are only partially installed. ${advice}`,
  );
  expect(await startWith({ tsx: needy, zod: {}, esbuild, '@esbuild/other-z80': {} })).toBe(
    '2: The packages were installed for a different platform: ' +
      `esbuild cannot run on ${SYSTEM}. ${advice}`,
  );
  const whole = { tsx: needy, zod: {}, esbuild, [`@esbuild/${SYSTEM}`]: {} };
  expect(await startWith(whole)).toBe('started');
});

test("a path that the test runner can't handle is rejected at startup", async () => {
  const whole = { tsx, zod: {} };
  expect(await startWith(whole, 'open')).toBe(
    `2: This cannot run in a folder with "%" in its path: ${fs.realpathSync(folder)}\n` +
      'Rename the folder, then run the command again.',
  );
  expect(await startWith(whole, 'grade')).toBe('started');
});
