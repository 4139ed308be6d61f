/** Checks the facts about the labs that the manual repeats by hand. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { LABS } from '../../../labs/index.ts';

const read = (file) => fs.readFileSync(path.join(ROOT, file), 'utf8');

/** Adds up ranges of hours, such as '3–4' and '3–5', to give '6–9'. */
const sumHours = (parts) =>
  [0, 1]
    .map((end) => parts.reduce((sum, { hours }) => sum + Number(hours.split('–')[end]), 0))
    .join('–');

const listRequiredParts = ({ parts }) => parts.filter((part) => !part.challenge);

test.each(LABS)("the README's table has the hours of $id", (lab) => {
  const row = read('README.md')
    .split('\n')
    .find((line) => line.startsWith('|') && line.includes(`labs/${lab.folder}/`));
  expect(row.split('|').at(-2).trim()).toBe(sumHours(listRequiredParts(lab)));
});

test("the README's total is that of the required labs and their notes", () => {
  const times = read('notes/README.md').matchAll(
    /^## .*Lab [1-5]\n\n.* or ([\d.]+) (hours|minutes) of reading/gm,
  );
  const hours = [...times].map(([, count, unit]) => count / (unit === 'hours' ? 1 : 60));
  const reading = Math.round(hours.reduce((a, b) => a + b));
  const parts = LABS.filter(({ elective }) => !elective).flatMap(listRequiredParts);
  const total = sumHours([...parts, { hours: `${reading}–${reading}` }]);
  expect(read('README.md')).toContain(`${total} hours in all**, including up to ${reading} hours`);
});

test.each(LABS.filter(({ wayIn }) => wayIn))('the README offers $id as a way in', (lab) => {
  const { audience, anchor } = lab.wayIn;
  const line = read('README.md')
    .split('\n')
    .find((text) => text.includes(audience));
  expect(line).toContain(`(labs/${lab.folder}/README.md#${anchor})`);
});

test('every scenario, part and step that the manual names exists', () => {
  const docs = fs.readdirSync(path.join(ROOT, 'docs'), { recursive: true });
  const pages = ['README.md', 'CONTRIBUTING.md', ...docs.map((name) => `docs/${name}`)];
  const text = pages.filter((name) => name.endsWith('.md')).map(read);
  const known = LABS.flatMap(({ id, parts }) =>
    parts.flatMap((part) => [
      ...part.scenarios,
      ...[part, ...part.steps].map((one) => id + one.id.toLowerCase()),
    ]),
  );
  const named = text.join('\n').match(/\b\d[a-e]-[a-z][a-z-]+|\blab\d[a-e]\d?\b/g);
  const unknown = new Set(named.filter((name) => !known.includes(name)));
  // The reader creates these scenarios while following a guide.
  expect([...unknown].toSorted()).toEqual([
    '1a-your-words',
    '7b-strangers',
    '7b-two-calls',
    '8a-lossy',
    '8a-lost-reply',
    '8a-restart',
    '8a-votes',
  ]);
});
