import { expect, test } from 'vitest';
import { parseAnswerPage } from '../../../engine/answers/answer-page.ts';
import { answerLines } from '../../../formats/text/answer-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';

const LONG_LINE = `return ${'x + '.repeat(20)}1;`;
const PAGE = `# Answer A1: add

**Keep \`a * b * c\`** and *this*,
but not MAX_WAIT_MS, _that_ or \`2 ** n ** m\`.

\`\`\`diff file=sum.ts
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
  answerLines(parseAnswerPage(PAGE), createStyle({ env: {}, tty, columns: 60, platform: 'linux' }));

test('prose is wrapped and loses its markup, but code is left as it is', () => {
  expect(format(false).join('\n')).toBe(`Answer A1: add

Keep \`a * b * c\` and this, but not MAX_WAIT_MS, that or \`2
** n ** m\`.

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
