import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { packageFolder, WORKSPACE } from '../../course/paths.ts';

export const VITEST = path.join(packageFolder('vitest'), 'vitest.mjs');

/**
 * Returns a path with its on-disk capitalization. Windows treats `c:` and `C:` as the same drive,
 * but vitest doesn't: it would load itself twice and find no tests.
 */
export const canonicalizePath = (file: string): string => fs.realpathSync.native(file);

function createEnvironment(variables: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  const isPiped = !process.stdout.isTTY && process.env['FORCE_COLOR'] === undefined;
  // vitest uses colors even when its output is piped.
  return { ...(isPiped && { NO_COLOR: '1' }), ...process.env, ...variables };
}

/** Runs a Node script in this terminal, and resolves to its exit code. */
export function runNodeScript(script: string, args: readonly string[]): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [canonicalizePath(script), ...args], {
      cwd: canonicalizePath(WORKSPACE),
      env: createEnvironment(),
      stdio: 'inherit',
    });
    child.on('error', reject);
    child.on('close', (code) => resolve(code ?? 1));
  });
}

/**
 * Hands this process over to vitest, which saves starting another. Resolves as soon as vitest has
 * started. vitest sets the exit code when it ends.
 */
export async function becomeVitest(
  args: readonly string[],
  variables: NodeJS.ProcessEnv,
): Promise<void> {
  const script = canonicalizePath(VITEST);
  process.chdir(canonicalizePath(WORKSPACE));
  Object.assign(process.env, createEnvironment(variables));
  process.argv.splice(1, Infinity, script, ...args);
  await import(pathToFileURL(script).href);
}
