import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished } from 'vitest';

export type VitestWatcher = {
  /** The output of the first run. */
  readonly firstRun: string;
  /** Writes a file, or deletes it if there is no `text`, and returns the output of the rerun. */
  save(file: string, text?: string): Promise<string>;
};

/** Starts `npx vitest --watch` in a clone or a workspace, until the current test ends. */
export async function watchVitest(folder: string, ...filters: string[]): Promise<VitestWatcher> {
  const args = ['node_modules/vitest/vitest.mjs', '--watch', '--reporter=verbose', ...filters];
  const child = spawn(process.execPath, args, {
    cwd: folder,
    env: { ...process.env, NO_COLOR: '1' },
  });
  const closed = new Promise((resolve) => child.on('close', resolve));
  onTestFinished(async () => {
    child.kill();
    await closed;
  });
  let out = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (out += data));
  const waitForRun = async (): Promise<string> => {
    await expect.poll(() => out.includes('for file changes') || child.exitCode !== null).toBe(true);
    return out;
  };
  return {
    firstRun: await waitForRun(),
    save(file, text) {
      out = '';
      if (text === undefined) fs.rmSync(path.join(folder, file));
      else fs.writeFileSync(path.join(folder, file), text);
      return waitForRun();
    },
  };
}
