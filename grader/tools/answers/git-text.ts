/** Diffs and merges with Git, whose diffs keep a function together with its comment and braces. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** Runs Git on temporary files with these names and contents. */
function runGit(args: readonly string[], files: Readonly<Record<string, string>>): string {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'answers-'));
  try {
    for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(cwd, name), text);
    const result = spawnSync('git', [...args, ...Object.keys(files)], { cwd, encoding: 'utf8' });
    // Lower exit codes report differences or conflicts.
    if (result.status === null || result.status > 127)
      throw new Error(`git ${args[0]} failed: ${result.error?.message ?? result.stderr}`);
    return result.stdout;
  } finally {
    fs.rmSync(cwd, { recursive: true });
  }
}

/** Returns every line of both texts, marked with `+`, `-` or a space, or none if they are equal. */
export function diffLines(before: string, after: string): string[] {
  if (before === after) return [];
  const flags = ['--no-index', '--no-color', '--no-ext-diff', '--histogram', '--unified=100000'];
  const lines = runGit(['diff', ...flags], { before, after }).split('\n');
  const header = lines.findIndex((line) => line.startsWith('@@'));
  return lines.slice(header + 1, -1).map((line) => line || ' ');
}

/** Makes the change from `before` to `after` in `text`. The result may have conflict markers. */
export function mergeChange(text: string, before: string, after: string): string {
  if (before === after) return text;
  const files = { 'this-step': text, 'before-your-edit': before, 'after-your-edit': after };
  return runGit(['merge-file', '--stdout', '--diff3'], files);
}

export const hasConflict = (text: string): boolean => /^(<{7}|>{7}) /m.test(text);
