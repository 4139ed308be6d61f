import { expect, test } from 'vitest';
import {
  describeHiddenImports,
  listDiffBlocks,
  listShownHunks,
  parseAnswerPage,
} from '../../../programs/answers/answer-page.ts';
import { buildPrograms, readAnswers } from '../../../programs/answers/answers.ts';
import { answerLines } from '../../../formats/text/answer-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { LABS } from '../../../labs/index.ts';

const LONG_LINE = `return ${'x + '.repeat(20)}1;`;
const PAGE = `# Answer A1: add

**Keep \`a * b * c\`** and *this*,
but not MAX_WAIT_MS, _that_ or \`2 ** n ** m\`.

Call \`table[i](x)\` (see [note 04,
"Backoff"](04.md#backoff)).

\`\`\`diff file=sum.ts
@@ line 1 @@ (imports)
+import { x } from './x.ts';
@@ line 3 @@ add
 // *Adds*.
-todo();
+${LONG_LINE}
\`\`\`

## Check your own code

- Does a question that is too long for a single line get a hanging
  indent?
- Is it short?
`;

const format = (tty: boolean): string[] =>
  answerLines(
    parseAnswerPage(PAGE),
    createStyle({ env: {}, tty, columns: 60, platform: 'linux' }),
    (href) => `notes/${href}`,
  );

test('prose is wrapped and loses its markup, but code is left as it is', () => {
  expect(format(false).join('\n')).toBe(`Answer A1: add

Keep \`a * b * c\` and this, but not MAX_WAIT_MS, that or \`2
** n ** m\`.

Call \`table[i](x)\` (see note 04, "Backoff").
  Read: notes/04.md#backoff

sum.ts, line 3, in add:
  // *Adds*.
- todo();
+ ${LONG_LINE}

Check your own code

- Does a question that is too long for a single line get a
  hanging indent?
- Is it short?
`);
});

test('a terminal shows removed lines in red, and added lines in green', () => {
  expect(format(true)).toContain('\u001B[31m- todo();\u001B[0m');
  expect(format(true)).toContain(`\u001B[32m+ ${LONG_LINE}\u001B[0m`);
});

const IMPORT = /^import [^;]*;$/gm;
const sortLines = (...texts) => texts.join('\n').split('\n').filter(Boolean).toSorted();

test.each(LABS)('the answers of $id show every change but imports, and say so', (lab) => {
  const programs = buildPrograms(lab);
  for (const [index, { id, page }] of readAnswers(lab).entries()) {
    const hidden = [];
    for (const [file, after] of programs[index + 1]) {
      const before = programs[index].get(file) ?? '';
      const lines = listDiffBlocks(page)
        .flatMap((block) => (block.file === file ? listShownHunks(block) : []))
        .flatMap((hunk) => hunk.lines);
      const listMarked = (mark) => lines.flatMap((line) => (line[0] === mark ? line.slice(1) : []));
      // A new file is shown whole.
      const removeImports = (text) => (before === '' ? text : text.replaceAll(IMPORT, ''));
      expect(sortLines(removeImports(before), ...listMarked('+')), `${id} ${file}`).toEqual(
        sortLines(removeImports(after), ...listMarked('-')),
      );
      if (before && String(before.match(IMPORT)) !== String(after.match(IMPORT))) hidden.push(file);
    }
    const named = describeHiddenImports(page)?.match(/[\w-]+\.ts/g) ?? [];
    expect(named.toSorted(), id).toEqual(hidden.toSorted());
  }
});
