import { describe, expect, it } from 'vitest';
import { parsePages } from '../../../../tools/check/links.ts';
import { formatProblem } from '../../../../tools/problem.ts';
import { checkSnippets } from '../../../../tools/check/snippets.ts';
import { treeOf } from './tree-of.ts';

const source = [
  'export function f() {',
  '  // #region body',
  '  const a = 1;',
  '  // #region inner',
  '  if (a) {',
  '    return a;',
  '  }',
  '  // #endregion inner',
  '  // #endregion body',
  '}',
].join('\n');
const body = 'const a = 1;\nif (a) {\n  return a;\n}';
const fence = (info: string, content: string): string => `\`\`\`${info}\n${content}\n\`\`\`\n`;

const run = [
  'Two nodes\nstart.\n(reference code; the same run\nevery time)',
  '  ms  n1\n   0  starts',
  'Who wins?',
  '  ms  n1\n   5  wins',
  'n1 does.',
].join('\n\n');

const playOutput = async (args: readonly string[]): Promise<string> => {
  if (args[0] === 'lab9') throw new Error('there is no lab9');
  if (args[0] === 'lab2') return `${run}\n\nnext: npm run play lab2 -- --story b\n`;
  return `played ${args.join(' ')}\n\n`;
};

async function checked(page: string, fix = false): Promise<{ said: string[]; page: string }> {
  const tree = treeOf({ 'notes/a.md': page, 'labs/f.ts': source });
  const problems = await checkSnippets(tree, parsePages(tree), { playOutput, fix });
  return { said: problems.map(formatProblem), page: tree.read('notes/a.md') };
}

describe('snippets', () => {
  it('match a file or a region, without its markers and indentation', async () => {
    const inner = 'if (a) {\n  return a;\n}';
    const page = [
      fence('ts file=labs/f.ts#body', body),
      fence('ts file=labs/f.ts#inner', inner),
      fence('ts file=labs/f.ts', source.replace(/^.*region.*\n/gm, '')),
    ].join('\n');
    expect((await checked(page)).said).toEqual([]);
  });

  it("match a play's output, with the first -- removed as npm does", async () => {
    const page = fence('text run="lab1 -- --story 2"', 'played lab1 --story 2');
    expect((await checked(page)).said).toEqual([]);
  });

  it("quote a play's opening and question as its setup, and never the next command", async () => {
    const page =
      fence('text setup="lab2"', 'Two nodes\nstart.\n\nWho wins?') + fence('text run="lab2"', run);
    expect((await checked(page)).said).toEqual([]);
  });

  it.each([
    [
      fence('ts file=labs/f.ts#body', 'const a = 2;'),
      ':2 is not what "ts file=labs/f.ts#body" gives',
    ],
    [fence('ts file=labs/f.ts#nobody', body), ':1 names #nobody'],
    [fence('ts file=labs/g.ts#body', body), ':1 names labs/g.ts, which is not there'],
    [fence('ts file=labs/f.ts #body', body), ':1 begins with "ts file=labs/f.ts #body"'],
    [fence('text run="lab1"', 'stopped'), ':2 is not what "text run="lab1"" gives'],
    [
      fence('text run="lab9"', ''),
      ':1 runs "npm run play lab9", which fails: Error: there is no lab9',
    ],
  ])('are reported if stale or invalid: %j', async (page, why) => {
    const { said } = await checked(page);
    expect(said).toHaveLength(1);
    expect(said[0]).toContain(`notes/a.md${why}`);
  });

  it('exclude the diffs in worked answers, but not those in other pages', async () => {
    const page = fence('diff file=raft.ts from="vote("', '+vote();');
    const tree = treeOf({ 'notes/a.md': page, 'solutions/lab/steps/a1.md': page });
    const problems = await checkSnippets(tree, parsePages(tree), { playOutput, fix: false });
    expect(problems.map(({ file }) => file)).toEqual(['notes/a.md']);
  });

  it('are updated by --fix, even in lists, and nothing else changes', async () => {
    const page = (printed: string, code: string): string =>
      [
        `# A\n\n${fence('text run="lab1"', printed)}\n- item\n`,
        fence('ts file=labs/f.ts#body', code).replace(/^(?=.)/gm, '  '),
        'end\n',
      ].join('\n');
    const fixed = await checked(page('old\nlines', 'x'), true);
    expect(fixed.said).toEqual([]);
    expect(fixed.page).toBe(page('played lab1', body));
    expect((await checked(fixed.page)).said).toEqual([]);
  });

  it('are ignored without file= or run=', async () => {
    const page = fence('ts', 'whatever');
    expect((await checked(page)).said).toEqual([]);
  });
});
