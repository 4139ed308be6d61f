import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { todo } from '#harness';
import { parsePage } from '../../../publish/markdown.ts';
import { gradingFolder, ROOT } from '../../../course/paths.ts';
import { loadPlayFile } from '../../../programs/plays.ts';
import { findLab, loadProgram } from '../../../labs/run-scenario.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import { LABS } from '../../../labs/index.ts';
import { chooseAnswer } from '../../../site/figures/run/choose-answer.ts';
import { createEngine } from '../../../site/figures/run/create-engine.ts';
import { parseRunName } from '../../../site/figures/run/recorded-run.ts';
import {
  addChange,
  NO_CHANGES,
  type RunChange,
  type RunChanges,
} from '../../../site/figures/run/run-changes.ts';
import { formatLink, parseLink } from '../../../site/figures/run/run-link.ts';
import { runExperiment } from '../../../site/figures/run/run-experiment.ts';
import { runPlay } from '../../../site/figures/run/run-play.ts';
import { loadFigureLab } from './figure-lab.ts';

const NOTES = path.join(ROOT, 'notes');
const runs = fs
  .readdirSync(NOTES)
  .filter((file) => file.endsWith('.md'))
  .flatMap((file) =>
    parsePage(fs.readFileSync(path.join(NOTES, file), 'utf8')).fences.flatMap(
      ({ info }, index, all) => {
        const run = /^text\s+run="([^"]*)"$/.exec(info)?.[1];
        const before = all[index - 1];
        const setup = before?.info.includes('setup=') ? before.content : undefined;
        return run === undefined ? [] : [{ file, run, setup }];
      },
    ),
  );

test.each(runs)('the figure "$run" in $file has a valid question', async (one) => {
  const { lab, story } = parseRunName(one.run);
  // After a typo in any of a lab's plays, the site can't tell which one comes first.
  expect(story).toBeDefined();
  const { plays, experiments = [] } = await loadPlayFile(findLab(lab));
  const shown = [...plays, ...experiments].find(({ id }) => id === story);
  expect(shown).toBeDefined();
  const { question, choices, correct } = shown ?? { question: '', choices: [], correct: '' };
  expect(question).toMatch(/\?/);
  expect(choices).toContain(correct);
  if (shown.answerIfFixed ?? shown.correctIfFixed) expect(choices).toContain(shown.correctIfFixed);
  expect(choices.length).toBeGreaterThan(1);
  expect(new Set(choices).size).toBe(choices.length);
  if (one.setup !== undefined)
    expect(one.setup.trim().split(/\s+/)).toEqual(`${shown?.opening} ${question}`.split(/\s+/));
});

test('correct answers are spread across all positions', async () => {
  const files = await Promise.all(LABS.map(loadPlayFile));
  const places = files
    .flatMap(({ plays, experiments = [] }) => [...plays, ...experiments])
    .filter(({ choices }) => choices.length === 3)
    .map(({ choices, correct }) => choices.indexOf(correct));
  for (const place of [0, 1, 2])
    expect(places.filter((one) => one === place).length).toBeGreaterThan(places.length / 6);
});

describe('a link', () => {
  const changes: RunChanges = {
    seed: 'a & b=c #+%',
    longer: 500,
    list: [
      { do: 'lose', from: 'c1', to: 'bank', number: 0 },
      { do: 'pass', from: 'bank', to: 'c1', number: 2 },
      { do: 'delay', from: 'c1', to: 'bank', number: 1, by: 50 },
      { do: 'crash', node: 'bank', at: 25.001, for: 500 },
      { do: 'cut', group: 'c1,c2', rest: 'bank', at: 30, for: 50 },
    ],
  };

  test("preserves all of a reader's changes", () => {
    const run = { lab: 'lab1', story: 'hasty', changes };
    expect(parseLink(formatLink(run))).toEqual(run);
    const unchanged = { ...run, changes: NO_CHANGES };
    expect(parseLink(formatLink(unchanged))).toEqual(unchanged);
  });

  test.each(['', '#', '#terms', '#run=', '#run=lab1', '#lose=c1+bank+0'])(
    "%j doesn't identify a run",
    (fragment) => expect(parseLink(fragment)).toBeUndefined(),
  );

  test('ignores invalid changes', () => {
    const bad = '&lose=c1&lose=c1+bank+x&delay=c1+bank+0&crash=n1+-1+5&toString=1&longer=NaN';
    expect(parseLink(`#run=lab1+hasty${bad}`)?.changes).toEqual(NO_CHANGES);
  });
});

test('a later change to a message replaces an earlier one, but delays add up', () => {
  const name = { from: 'c1', to: 'bank', number: 0 };
  const steps: readonly RunChange[] = [
    { do: 'lose', ...name },
    { do: 'delay', ...name, by: 50 },
    { do: 'delay', ...name, by: 50 },
  ];
  const { list } = steps.reduce(addChange, NO_CHANGES);
  expect(list).toEqual([{ do: 'delay', ...name, by: 100 }]);
});

describe('a reader can modify a run', async () => {
  const lab = await loadFigureLab(findLab('lab1'));
  const findPlay = (id: string) => {
    const play = lab.plays.find((one) => one.id === id);
    if (!play) throw new Error(`there is no play ${id}`);
    return play;
  };
  const tell = async (id: string, ...list: readonly RunChange[]) =>
    (await runPlay(lab, findPlay(id), { ...NO_CHANGES, list })).events;
  const first = { from: 'c1', to: 'bank', number: 0 };

  test('by dropping or delaying a message', async () => {
    const arrival = async (...list: readonly RunChange[]) =>
      (await tell('first-deposit', ...list)).find(
        (event) => event.type === 'deliver' && event.node === 'bank',
      )?.at;
    const usual = (await arrival()) ?? 0;
    expect(await arrival({ do: 'delay', ...first, by: 50 })).toBe(usual + 50);
    expect(await arrival({ do: 'lose', ...first })).toBeGreaterThan(usual + 100);
  });

  test('by delivering a message that the story would drop', async () => {
    const reply = { from: 'bank', to: 'c1', number: 0 };
    const count = async (...list: readonly RunChange[]) =>
      (await tell('lost-reply', ...list)).filter((event) => event.type === 'send').length;
    expect(await count()).toBe(4);
    expect(await count({ do: 'pass', ...reply })).toBe(2);
  });

  test('by partitioning the network', async () => {
    const cut = { do: 'cut', group: 'c1', rest: 'bank', at: 0, for: 100 } as const;
    const events = await tell('first-deposit', cut);
    expect(events).toContainEqual(expect.objectContaining({ type: 'drop', why: 'cut' }));
    expect(events.findLast((event) => event.type === 'return')?.at).toBeGreaterThan(100);
  });

  test('by crashing and restarting a node', async () => {
    const events = await tell('first-deposit', { do: 'crash', node: 'bank', at: 2, for: 100 });
    const lives = events.filter((event) => event.type === 'start' && event.node === 'bank');
    expect(lives).toHaveLength(2);
  });
});

describe("a student's program", async () => {
  const lab = await loadFigureLab(findLab('lab1'));
  const reference = lab.findProgram('reference');
  const play = lab.plays.find(({ id }) => id === 'crossed-replies');
  if (!reference || !play) throw new Error('the lab lacks something');
  const runWith = (own: NodeProgram, completedSteps: readonly string[]) => {
    const findProgram = (name: string) => (name === 'own A' ? own : lab.findProgram(name));
    return runPlay({ ...lab, findProgram, completedSteps }, play, NO_CHANGES);
  };

  test('is used for a play once its steps are complete', async () => {
    const steps = play.scenario.steps;
    expect(await runWith(reference, [])).toMatchObject({ code: 'reference code' });
    expect(await runWith(reference, steps)).toMatchObject({ code: 'your code' });
  });

  test("is labeled as the student's if the solutions have been removed", async () => {
    const findProgram = (name: string) => (name === 'own A' ? reference : undefined);
    const { code } = await runPlay({ ...lab, findProgram }, play, NO_CHANGES);
    expect(code).toBe('your code');
  });

  test("is replaced by the reference if it can't complete the play", async () => {
    const unwritten: NodeProgram = () => ({ start: () => todo('A1') });
    const result = await runWith(unwritten, play.scenario.steps);
    expect(result).toMatchObject({ code: 'reference code', outcome: { verdict: 'pass' } });
  });
});

test("an error in a play's script stops its figure", async () => {
  const lab = await loadFigureLab(findLab('lab1'));
  const [play] = lab.plays;
  const scenario = { ...play.scenario, run: (story) => story.depsoit('c1') };
  const engine = createEngine({ ...lab, plays: [{ ...play, scenario }] });
  for (const changes of [NO_CHANGES, { ...NO_CHANGES, seed: 'other' }])
    await expect(engine.runPlay(play.id, changes)).rejects.toThrow('depsoit is not a function');
});

test('a figure hides irrelevant events, but keeps both ends of each arrow', async () => {
  const lab = await loadFigureLab(findLab('lab5'));
  const play = lab.plays.find(({ id }) => id === 'old-friend');
  if (!play) throw new Error('there is no old-friend');
  expect(play.focus?.hide).toContain('deliver');
  const { events, hidden } = await runPlay(lab, play, NO_CHANGES);
  const shown = events.filter((_, i) => !hidden.includes(i));
  const listIds = (type: string) =>
    new Set(shown.flatMap((event) => (event.type === type && 'id' in event ? [event.id] : [])));
  expect(shown.map(({ type }) => type)).not.toContain('durable');
  expect(listIds('send').size).toBeGreaterThan(10);
  expect(listIds('deliver')).toEqual(listIds('send'));
});

test("an experiment reproduces its note's numbers, and responds to its parameter", async () => {
  const lab = await loadFigureLab(findLab('lab2'));
  const speedup = lab.experiments.find(({ id }) => id === 'speedup');
  if (!speedup) throw new Error('there is no speedup');
  const note = fs.readFileSync(path.join(NOTES, '07-scaling.md'), 'utf8');
  const [, ...rows] = await runExperiment(lab, speedup);
  for (const row of rows) expect(note.replaceAll(/ +/g, ' ')).toContain(row.join(' '));
  const [, ...others] = await runExperiment(lab, speedup, 40);
  const measured = Number(others.at(-1)?.[2]);
  expect(measured).toBeLessThan(2.5);
  expect(measured / Number(others.at(-1)?.[3])).toBeGreaterThan(0.9);
});

describe("a prediction about a student's code", () => {
  async function runOwn(labId: string, playId: string, program: string) {
    const lab = await loadFigureLab(findLab(labId));
    const play = lab.plays.find(({ id }) => id === playId);
    const entry = path.join(gradingFolder(findLab(labId)), program);
    const own = await loadProgram(entry, findLab(labId));
    const findProgram = (name: string) => (name.startsWith('own') ? own : lab.findProgram(name));
    const completedSteps = play.scenario.steps;
    const { code, outcome, expected } = await runPlay(
      { ...lab, findProgram, completedSteps },
      play,
      NO_CHANGES,
    );
    return { code, ...chooseAnswer(play, { violation: outcome.violation, expected }) };
  }

  test.each([
    ['lab3', 'second-life', 'c1-one-life', 'Index 1', /^Your program would give x2 index 1/],
    ['lab3', 'second-life', 'd1-whole-log', 'Index 2', /^Index 2/],
    ['lab1', 'next-life', 'c1-memory-in-a-map', 'Two', /a second deposit/],
    ['lab1', 'next-life', 'c2-keeps-all', 'One', /^One/],
    ['lab1', 'once', 'b2-given-server', 'It resends its first reply', /^Your code breaks a rule/],
  ])('in %s, %s on %s marks "%s"', async (lab, play, program, correct, text) => {
    expect(await runOwn(lab, play, `starting-points/${program}.ts`)).toEqual({
      code: 'your code',
      correct,
      text: expect.stringMatching(text),
    });
  });

  test.each([
    ['second-life', 'variants/part-b/choice-sends-new-entries.ts', /optional design/],
    ['long-tail', 'starting-points/b4-backs-up-one-by-one.ts', /depends on the design/],
  ])("%s runs the reference if the answer needn't fit %s", async (play, program, reason) => {
    expect((await runOwn('lab3', play, program)).code).toMatch(reason);
  });
});
