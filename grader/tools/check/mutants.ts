import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { LABS } from '../../labs/index.ts';
import {
  findRecordProblems,
  formatSummary,
  readAllMutants,
  SUMMARY_FILE,
} from '../matrix/summary.ts';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

/** Checks that the recorded results and summary match the current mutants, without running them. */
export async function checkMutants(tree: FileTree, fix: boolean): Promise<Problem[]> {
  const all = await readAllMutants(LABS);
  const problems = all.flatMap(findRecordProblems);
  const summary = formatSummary(all);
  const written = tree.files.includes(SUMMARY_FILE) ? tree.read(SUMMARY_FILE) : '';
  if (normalizeLineEnds(written) === summary) return problems;
  if (fix) tree.write(SUMMARY_FILE, summary);
  else
    problems.push({
      file: SUMMARY_FILE,
      text: 'is out of date. Type: npm run check mutants -- --fix',
    });
  return problems;
}
