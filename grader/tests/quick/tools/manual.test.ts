/** Checks the facts about the labs that the manual repeats by hand. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../engine/paths.ts';
import { LABS } from '../../../labs/index.ts';

const read = (file) => fs.readFileSync(path.join(ROOT, file), 'utf8');

/** Adds up ranges of hours, such as '3–4' and '3–5', to give '6–9'. */
const sumHours = (parts) =>
  [0, 1]
    .map((end) => parts.reduce((sum, { hours }) => sum + Number(hours.split('–')[end]), 0))
    .join('–');

test.each(LABS)("the README's table has the parts and hours of $id", ({ folder, parts }) => {
  const row = read('README.md')
    .split('\n')
    .find((line) => line.startsWith('|') && line.includes(`labs/${folder}/`));
  const [, , , count, hours] = row.split('|').map((cell) => cell.trim());
  const graded = parts.filter((part) => !part.challenge);
  const challenges = parts.filter((part) => part.challenge);
  expect(count.split(',')[0]).toBe(String(graded.length));
  expect(count.includes('challenge')).toBe(challenges.length > 0);
  expect(hours).toBe(sumHours(graded) + (challenges[0] ? ` (+ ${sumHours(challenges)})` : ''));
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
