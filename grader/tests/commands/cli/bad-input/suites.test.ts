import fs from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { GradeReport } from '../../../../practice/saved/grade-reports.ts';
import { Course, type CommandOutput } from '../../../support/cli/bad-input/course.ts';
import { editSource } from '../../../../tools/edit-source.ts';

const SUITE = 'grader/labs/lab1-rpc/scenarios';

const course = new Course().shorten().shortenTimeout().skipTypeCheck();
let said: CommandOutput;
beforeAll(async () => {
  const whole = course.read(`${SUITE}/1a-first-call.ts`);
  const telling = (body: string): string =>
    editSource(
      whole,
      /async run\(story\) \{[^]*?\n {2}\},/,
      `async run(story) {\n    ${body}\n  },`,
    );
  const broken: Readonly<Record<string, string>> = {
    '1a-crossed-replies': 'const = 3;\n',
    '1a-lost-datagrams': `throw new Error('not today');\n${whole}`,
    '1a-nobody-there': 'export default 3;\n',
    '1a-swarm': telling("throw new Error('not today');"),
    '1b-lost-reply': telling('for (;;) await story.sleep(1000);'),
    '1b-first-answer': telling('await new Promise(() => {});'),
    '1b-in-progress': telling("await story.world.invoke('n9', 'call');"),
    '1b-overtaken': telling('for (;;);'),
    '1b-ghost': telling('for (;;) await Promise.resolve();'),
    '1b-swarm': telling("story.witness('nobody');"),
  };
  for (const [id, text] of Object.entries(broken)) {
    const isInPartB = id.startsWith('1b');
    course.write(`${SUITE}/${id}.ts`, isInPartB ? editSource(text, "['A1']", "['B1']") : text);
  }
  fs.rmSync(course.path(`${SUITE}/1a-herd.ts`));
  said = await course.run(['grade', 'lab1']);
});

test('a broken scenario is reported with its file, and not blamed on the program', async () => {
  await expect(said.out).toMatchFileSnapshot('suites.txt');
  expect(said.code).toBe(2);
});

test('the rest of a broken suite is graded', () => {
  const { scenarios } = JSON.parse(course.read('.grades/lab1.json')) as GradeReport;
  const count = (wanted: string) => scenarios.filter(({ verdict }) => verdict === wanted).length;
  expect(count('broken')).toBe(11);
  expect(count('pass')).toBe(scenarios.length - 11);
});
