import fs from 'node:fs';
import type { TestContext } from 'vitest';

/** Links to a folder, or skips the test on a system that has no links, such as Wine. */
export function linkFolder(target: string, link: string, skip: TestContext['skip']): void {
  try {
    fs.symlinkSync(target, link, 'junction');
  } catch (error) {
    skip((error as NodeJS.ErrnoException).code === 'ENOTSUP', 'this system has no links');
    throw error;
  }
}
