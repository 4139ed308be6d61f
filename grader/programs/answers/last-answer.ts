import { createHash } from 'node:crypto';
import path from 'node:path';
import type { Lab, Part } from '../../kit/manifest.ts';
import { UsageError } from '../../util/usage-error.ts';
import { openBundleFolder } from '../../course/install/places.mjs';
import { markUsed } from '../../course/kept-bundle.mjs';
import { ROOT } from '../../course/paths.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { hasText } from './answer-copy.ts';
import {
  buildPrograms,
  listAnswerTopics,
  readAnswers,
  readGivenFiles,
  type ProgramFiles,
} from './answers.ts';

/**
 * Returns the program that the worked answers build by the end of `parts`, or undefined if an
 * instructor has removed or broken an answer on the way.
 */
export function buildFinishedProgram(
  lab: Lab,
  parts: readonly Part[] = lab.parts,
): ProgramFiles | undefined {
  const topics = listAnswerTopics(lab);
  const needed = topics.slice(0, topics.findLastIndex(({ part }) => parts.includes(part)) + 1);
  try {
    const answers = readAnswers(lab).filter(({ id }) => needed.some((topic) => topic.id === id));
    const isComplete = answers.length > 0 && answers.length === needed.length;
    return isComplete ? buildPrograms(lab, answers).at(-1) : undefined;
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/**
 * Writes the program after a lab's last worked answer into the cache.
 * @returns its entry file, or undefined if an instructor has removed or broken any of the answers
 */
export function unpackLastAnswer(lab: Lab): string | undefined {
  const program = buildFinishedProgram(lab);
  if (!program) return undefined;
  const files = [...readGivenFiles(lab), ...program];
  const hash = createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 16);
  const folder = path.join(openBundleFolder(ROOT), `${lab.id}-hints-${hash}`);
  for (const [name, text] of files)
    if (!hasText(path.join(folder, name), text)) writeFileAtomic(path.join(folder, name), text);
  markUsed(folder);
  return path.join(folder, 'index.ts');
}
