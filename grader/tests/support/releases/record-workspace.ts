/** Records a release's workspace after a student has solved Lab 1 and graded its first part. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { listFiles, typeCommand } from './recording.ts';
import { trimWorkspace } from './trim-workspace.ts';

/**
 * @param root a clone in which Lab 1 is solved
 * @param flags for `init`
 * @returns the files of the workspace
 */
export async function recordWorkspace(
  root: string,
  flags: string,
): Promise<Record<string, Buffer>> {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'workspace-')));
  const succeed = async (where: string, line: string): Promise<void> => {
    const { code, stdout, stderr } = await typeCommand(where, line);
    if (code !== 0) throw new Error(`${line}\n${stdout}${stderr}`);
  };
  await succeed(root, `init ${folder}${flags}`);
  for (const name of fs.readdirSync(path.join(root, 'solutions/lab1-rpc'))) {
    const file = `labs/lab1-rpc/${name}`;
    if (name.endsWith('.ts')) fs.copyFileSync(path.join(root, file), path.join(folder, file));
  }
  await succeed(folder, 'grade lab1a');
  const files = listFiles(folder, '.').map(
    (file) => [file, fs.readFileSync(path.join(folder, file))] as const,
  );
  fs.rmSync(folder, { recursive: true });
  return Object.fromEntries(await trimWorkspace(new Map(files)));
}
