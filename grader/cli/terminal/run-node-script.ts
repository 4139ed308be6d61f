import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { packageFolder, WORKSPACE } from '../../engine/paths.ts';

export const VITEST = path.join(packageFolder('vitest'), 'vitest.mjs');

/**
 * Returns a path with its on-disk capitalization. Windows treats `c:` and `C:` as the same drive,
 * but vitest doesn't: it would load itself twice and find no tests.
 */
export const canonicalizePath = (file: string): string => fs.realpathSync.native(file);

/** Runs a Node script in this terminal, and resolves to its exit code. */
export function runNodeScript(
  script: string,
  args: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<number> {
  const isPiped = !process.stdout.isTTY && process.env['FORCE_COLOR'] === undefined;
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [canonicalizePath(script), ...args], {
      cwd: canonicalizePath(WORKSPACE),
      // vitest uses colors even when its output is piped.
      env: { ...(isPiped && { NO_COLOR: '1' }), ...process.env, ...variables },
      stdio: 'inherit',
    });
    child.on('error', reject);
    child.on('close', (code) => resolve(code ?? 1));
  });
}
