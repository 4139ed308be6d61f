import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { writeFileAtomic } from '../../engine/saved/write-file-atomic.ts';
import { LABS } from '../../labs/index.ts';
import type { HandedInLabs } from './choose-files.ts';

/** Writes what was handed in below a folder, as it would lie in a clone. */
export function writeLabs(top: string, labs: HandedInLabs): void {
  for (const lab of LABS)
    for (const [file, text] of Object.entries(labs[lab.id] ?? {}))
      writeFileAtomic(path.join(top, 'labs', lab.folder, file), text);
}

/** Writes what was handed in into a folder of its own. The caller removes it. */
export function unpackLabs(labs: HandedInLabs): string {
  // Reports name files by their real path, and on macOS the temporary folder lies behind a link.
  const top = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'partial-failure-'));
  try {
    writeLabs(top, labs);
    return top;
  } catch (error) {
    fs.rmSync(top, { recursive: true, force: true });
    throw error;
  }
}
