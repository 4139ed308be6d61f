import fs from 'node:fs';
import path from 'node:path';
import { listWrittenNames } from '../engine/install/list-folder.mjs';
import { ANSWER_ASSETS } from './answers/answer-scripts.ts';

/** The names that the site generates for such files, by folder. */
const GENERATED: Readonly<Record<string, RegExp>> = {
  '.': /^(solutions|grader-labs)-lab\d-.+(\.ts|-steps-\w+\.md|-mutants)\.html$/,
  [ANSWER_ASSETS]: /^lab\d.+\.js$/,
};

/**
 * Removes the answers and the solutions' source pages from an earlier build of the site. Otherwise,
 * a site that omits them would still publish them if it were written to the same folder.
 */
export function removeOldSolutions(site: string): void {
  for (const [subfolder, pattern] of Object.entries(GENERATED)) {
    const folder = path.join(site, subfolder);
    for (const name of fs.existsSync(folder) ? listWrittenNames(folder) : [])
      if (pattern.test(name)) fs.rmSync(path.join(folder, name));
  }
}
