import { expect, it } from 'vitest';
import { checkLabNames } from '../../../../tools/check/lab-names.ts';
import { formatProblem } from '../../../../tools/problem.ts';
import { treeOf } from './tree-of.ts';

const findNames = (texts: Record<string, string>): string[] =>
  checkLabNames(treeOf(texts)).map(formatProblem);

it('rejects lab names in shared code', () => {
  const named = {
    'grader/engine/run/run.ts': "const x = 1;\nif (lab.id === 'lab3') return;\n",
    'grader/kit/story.ts': 'export class Story { addBank() {} }\n',
    'grader/cli/main.ts': 'const raftOptions = {};\n',
  };
  const why = `, and serves every lab. Ask the lab's kit or manifest for it.`;
  expect(findNames(named)).toEqual([
    `grader/engine/run/run.ts:2 names "lab3"${why}`,
    `grader/kit/story.ts:1 names "Bank"${why}`,
    `grader/cli/main.ts:1 names "raft"${why}`,
  ]);
});

it('allows lab names in comments, example commands and lab-specific code', () => {
  const allowed = {
    'grader/engine/run/run.ts': '/**\n * As in lab1.\n */\nconst draft = 1; // as in lab3\n',
    'grader/cli/main.ts': 'throw new UsageError(`Type: npm run ${command} lab1`);\n',
    'grader/cli/declarations/students.ts': "export const usage = { play: 'lab1 [ghost]' };\n",
    'grader/labs/lab3-raft/lab.ts': "export default { id: 'lab3' };\n",
  };
  expect(findNames(allowed)).toEqual([]);
});
