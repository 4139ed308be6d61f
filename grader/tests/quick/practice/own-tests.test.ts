import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { mutantFolder, ROOT, solutionEntry } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import type { OwnTest } from '../../../kit/own-test.ts';
import { LABS } from '../../../labs/index.ts';

const page = fs.readFileSync(path.join(ROOT, 'docs/own-tests.md'), 'utf8');
/** The page has one scenario per lab, in lab order. */
const examples = [...page.matchAll(/defineScenario\((\{[^]*?^\})\);/gm)].map(
  ([, text]) => new Function(`return ${text}`)() as OwnTest,
);
const lab1 = findLab('lab1');
const onSolution = { lab: 'lab1', entry: solutionEntry(lab1) };

test.each(LABS)("the $id solution passes the manual's example", async (lab) => {
  const example = examples[LABS.indexOf(lab)] as OwnTest;
  expect(Object.keys(example)).toEqual(['title', 'run']);
  const options = { lab: lab.id, entry: solutionEntry(lab) };
  const { run, events, timeline } = await runScenario(example, options);
  expect(run.verdict, timeline()).toBe('pass');
  expect(events.filter(({ type }) => type === 'deliver').length).toBeGreaterThan(3);
});

test('without steps all rules are checked, and the failure says how to check fewer', async () => {
  const entry = path.join(mutantFolder(lab1), '../starting-points/b2-given-server.ts');
  const example = examples[0] as OwnTest;
  const { run, timeline } = await runScenario(example, { lab: 'lab1', entry });
  expect(run.verdict).toBe('fail');
  expect(timeline()).toContain(`${run.violation?.rule} is checked from B`);
  const early = await runScenario({ ...example, steps: ['A2'] }, { lab: 'lab1', entry });
  expect(early.run.verdict).toBe('pass');
});

test('an error in the test itself is reported', async () => {
  const throws = defineScenario({ title: 'x', run: async (story) => story.witness('lost') });
  expect((await runScenario(throws, onSolution)).timeline()).toMatch(
    /^The story itself has failed: .*declares no witness "lost"/,
  );
  await expect(runScenario({ title: 'x' } as OwnTest, onSolution)).rejects.toThrow('run function');
  const noList = { ...throws, steps: 'A2' as never };
  await expect(runScenario(noList, onSolution)).rejects.toThrow('steps must be a list');
});
