import { expect, test } from 'vitest';
import { withholdSpoilers } from '../../../publish/withhold-spoilers.ts';

const NOTE = 'notes/12-raft-log.md';
const SOLUTION = 'file=solutions/lab3-raft/votes.ts';
const NOTICE = '*This copy of the course leaves out the code.*';

const quote = (tag: string): string => `\`\`\`ts ${tag}\nsecret();\n\`\`\``;
const indent = (margin: string, text: string): string => text.replaceAll(/^/gm, margin);

test.each([
  quote(`${SOLUTION}#grant`),
  quote('file="./solutions/lab3-raft/votes.ts"'),
  quote('title=Votes file=../solutions/lab3-raft/votes.ts'),
  quote('file=grader/labs/lab3-raft/alternates/minimal/follower.ts'),
  quote('quotes=grader/labs/lab3-raft/mutants'),
  quote(SOLUTION).replaceAll('```', '~~~~'),
  quote(SOLUTION).replaceAll('\n', '\r\n'),
  quote('').replace('secret()', 'defineMutant(secret)'),
  `1. In class:\n\n${indent('   ', quote(SOLUTION))}`,
  indent('> ', quote(SOLUTION)),
  `<details><summary>Code</summary>\n${quote(SOLUTION)}\n</details>`,
  `<!--\n${quote(SOLUTION)}\n-->`,
])('a solution is withheld from %j', (block) => {
  const page = `Before.\n\n${block}\n\nAfter.\n`;
  const shown = withholdSpoilers(NOTE, page, ['solution']);
  expect(shown).not.toContain('secret');
  expect(shown).toMatch(/^Before\.[^]*leaves out the code[^]*After\.\n$/);
  expect(withholdSpoilers(NOTE, page, ['test', 'exam', 'answers'])).toBe(page);
});

test('the notice stays in its list item', () => {
  const page = `1. In class:\n\n${indent('   ', quote(SOLUTION))}\n`;
  expect(withholdSpoilers(NOTE, page, ['solution'])).toBe(`1. In class:\n\n   ${NOTICE}\n`);
});

test.each([
  [NOTE, 'labs/lab3-raft/types.ts', []],
  [NOTE, 'grader/labs/lab3-raft/scenarios/3a-first.ts', ['test']],
  [NOTE, 'docs/instructors/exam-answers.md', ['exam']],
  ['solutions/lab3-raft/DEBRIEF.md', 'labs/lab3-raft/raft.ts', ['solution']],
])('in %s, an excerpt of %s counts as %j', (page, file, expected) => {
  const kinds = (['solution', 'test', 'exam'] as const).filter(
    (kind) => withholdSpoilers(page, quote(`file=${file}`), [kind]) === NOTICE,
  );
  expect(kinds).toEqual(expected);
});

test('a course without answers offers none, and keeps the anchors of their page', () => {
  const offer = '| `npm run solution lab3b2` | an answer |\n';
  expect(withholdSpoilers('docs/commands.md', `| a |\n${offer}`, ['answers'])).toBe('| a |\n');
  const page = '# Worked answers\n\n## Continue\n\nRun `npm run solution lab3b2`.\n';
  const notice = withholdSpoilers('docs/answers.md', page, ['answers']);
  expect(notice).toContain('<a id="continue">');
  expect(notice).not.toContain('npm run');
});
