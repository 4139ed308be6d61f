import { expect, test } from 'vitest';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import { parsePage } from '../../../../publish/markdown.ts';
import { buildSite } from '../../../../site/build-site.ts';
import { readSource } from '../../../../site/course.ts';
import { parseCommand } from '../../../../site/editor/text/commands.ts';
import { splitReport } from '../../../../site/editor/text/report-pieces.ts';
import { CLIENT, DATA, LAB1 } from '../../../support/site/editor/editor-labs.ts';

const place = {
  ...DATA,
  lab: LAB1,
  hasFile: (path: string) => path === CLIENT,
  hasRule: (rule: string) => rule === 'own-reply',
  hasRun: (scenario: string) => scenario === '1a-herd',
};

/** Renders a report line, showing each button as `[label|action]`. */
const show = (text: string, lab = LAB1): string =>
  (splitReport([[{ text, looks: [] }]], { ...place, lab })[0] ?? [])
    .map(({ text: words, action }) =>
      action ? `[${words}|${Object.values(action).map((one) => JSON.stringify(one))}]` : words,
    )
    .join('')
    .replaceAll('"', '');

test.each([
  ['✗ own-reply (A1): a call', '✗ [own-reply|rule,own-reply] (A1): a call'],
  [`at ${CLIENT}:12 (call)`, `at [client.ts:12|code,${CLIENT},12] (call)`],
  ['at labs/lab1-rpc/gone.ts:3', 'at labs/lab1-rpc/gone.ts:3'],
  ['of 1a-herd, not 1a-swarm', 'of [1a-herd|run,1a-herd], not 1a-swarm'],
  ['Alone: npm run grade lab1e.', 'Alone: [the grading run for part E|grade,{part:E}].'],
  ['With: npm run grade 3a-minority', 'With: [the Lab 3 editor|link,lab3-editor.html]'],
  ['With: npm run grade lab3', 'With: [the Lab 3 editor|link,lab3-editor.html]'],
  ['break-it.html#level=x (npm run notes)', '[the level x|link,break-it.html#level=x]'],
  [
    '  To see it: npm run grade 1a-herd -- --base solution',
    '  To see it: [the grading run for 1a-herd, using the reference for earlier labs|' +
      'grade,{scenario:1a-herd,isOnReference:true}]',
  ],
  [
    'labs/lab1-rpc/README.md#step-a2-deadline',
    '[the Lab 1 assignment, “Step A2: deadline”|link,lab1.html#step-a2-deadline]',
  ],
  ['labs/lab1-rpc/README.md#constructor', '[the Lab 1 assignment|link,lab1.html#constructor]'],
  ['2 open tests fail: npm run open lab3b', '2 open tests fail'],
  ['  Replay:  npm run replay 1a-herd -- --seed 2', ''],
  ['<a href=x>notes/constructor.md</a>', '<a href=x>notes/constructor.md</a>'],
])('a report line becomes text and buttons: %s', (line, shown) => {
  expect(show(line)).toBe(shown);
});

test.each(DATA.labs)('a link to any note that $id cites shows a heading', async (lab) => {
  const { rules } = (await loadKit(lab.id)).rules;
  const scenarios = (await readSuite(findLab(lab.id))).map(({ scenario }) => scenario);
  const notes = [...rules, ...scenarios].map(({ note }) => note);
  const cited = [...new Set(notes)].filter((note) => note.includes('#'));
  expect(cited.length).toBeGreaterThan(0);
  for (const note of cited) {
    const file = `notes/${note.replace('#', '.md#')}`;
    const headings = [...parsePage(readSource(file.replace(/#.*/, ''))).headings.values()];
    expect(headings.map(({ text }) => text)).toContain(/, “(.*)”\|/.exec(show(file, lab))?.[1]);
  }
});

test.each(DATA.labs)(
  'the editor supports the commands in the $id steps, except suites and open tests',
  (lab) => {
    const parts = readSource(`labs/${lab.folder}/README.md`).split('\n## Part A')[1] ?? '';
    const commands = [...parts.matchAll(/`(npm\s+run\s+(?:grade|replay|play|explain)[^`]*)`/g)];
    const isLost = (command: string): boolean =>
      parseCommand(command, { ...DATA, lab }).action?.kind === 'clone';
    expect(commands.length).toBeGreaterThan(0);
    const typed = commands.map(([, command = '']) => command);
    expect(typed.filter(isLost)).toEqual(typed.filter((command) => command.includes('--suites')));
  },
);

test("the front page links to each lab's editor, which has a row for each step", async () => {
  const site = await buildSite({ isServed: false, hasEditors: true });
  for (const { id, parts } of DATA.labs) {
    expect(site.get('index.html')).toContain(`<a class="editor" href="${id}-editor.html">`);
    const page = String(site.get(`${id}-editor.html`));
    for (const step of parts.flatMap(({ steps }) => steps))
      expect(page).toContain(`<td>${step.id}</td>`);
  }
  expect(site.get('assets/editor-data-lab1.js')).not.toContain('onDisk');
  const plain = await buildSite({ isServed: false });
  expect(plain.get('index.html')).not.toContain('-editor.html');
});
