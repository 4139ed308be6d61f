import { describe, expect, test } from 'vitest';
import { holdBackUnwritten } from '../../../cli/commands/grade/hold-back-unwritten.ts';
import { buildPrograms, readAnswers } from '../../../programs/answers/answers.ts';
import { isUnimplementedPart } from '../../../engine/parent/score/part-state.ts';
import {
  findUnstartedStep,
  markStartedChallenges,
} from '../../../engine/parent/score/unstarted-step.ts';
import { fingerprintCode } from '../../../practice/progress/fingerprint-code.ts';
import { readStepCards } from '../../../programs/answers/step-cards.ts';
import { LABS } from '../../../labs/index.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { findUntouchedSteps, listNewStarts } from '../../../practice/progress/untouched-steps.ts';

const lab = findLab('lab1');
const cards = readStepCards(lab);
const CODE = 'const pending = new Map();\npending.set(id, call);\n';
const VERDICTS = { P: 'pass', f: 'fail', v: 'vacuous', h: 'hung', b: 'broken' };

const words = (text = '') => text.match(/\S+/g) ?? [];

/** One scenario for each step of part A. */
const createRows = (verdicts) =>
  [...verdicts].map((letter, index) => ({
    id: `a${index + 1}`,
    steps: [`A${index + 1}`],
    verdict: VERDICTS[letter],
    seeds: { ran: 1 },
  }));

const createEvidence = ({ code = CODE, done, starts = new Map() }) => ({
  cards,
  files: new Map([['client.ts', code]]),
  record: new Map(words(done).map((step) => [step, 'complete'])),
  starts,
});

const listUntouched = (one, files) =>
  findUntouchedSteps(one, { ...createEvidence({}), cards: readStepCards(one), files }).steps;

const find = (verdicts, state, target = { lab }) =>
  findUnstartedStep(createRows(verdicts), target, findUntouchedSteps(lab, createEvidence(state)));

describe('when a step passes for the first time', () => {
  test.each([
    ['there is no history', 'PPfff', {}],
    ['a later step passes for free', 'PPfvP', {}],
    ['steps come one by one', 'PPfff', { done: 'A1' }],
  ])('the next is unstarted if %s', (_, verdicts, state) => {
    expect(find(verdicts, state)).toBe('A3');
  });

  test.each([
    ['two later steps pass', 'PfPPf', {}],
    ['the program hangs', 'PPfhf', {}],
    ['the grader fails', 'PPfbf', {}],
    ['a later step once passed', 'PPfff', { done: 'A4' }],
    ['an earlier step is broken', 'fPfff', { done: 'A1' }],
    ['the next step once passed', 'PPfff', { done: 'A1 A3' }],
  ])('failures are shown if %s', (_, verdicts, state) => {
    expect(find(verdicts, state)).toBeUndefined();
  });

  test('failures are shown if the next step is graded by name', () => {
    const state = {};
    expect(find('PPf', state, { lab, pieces: ['A2', 'A3'] })).toBeUndefined();
    const untouched = findUntouchedSteps(lab, createEvidence(state));
    expect(findUnstartedStep(createRows('PPf').slice(2), { lab }, untouched)).toBeUndefined();
  });
});

describe('after a step has passed', () => {
  const starts = listNewStarts(lab, createEvidence({}), new Map([['A1', 'complete']]));
  const findWith = (code) => find('Pffff', { code, done: 'A1', starts });

  test('the next stays unstarted despite comments, layout and renaming', () => {
    expect([...starts.keys()]).toEqual(['A2']);
    expect(findWith(CODE)).toBe('A2');
    expect(findWith(`/* Tidy. */ ${CODE.replaceAll('pending', 'calls')}`)).toBe('A2');
    expect(findWith('const pending = new Map()\npending.set(\n  id,\n  call,\n)')).toBe('A2');
  });

  test.each([`${CODE}await env.sleep(100);`, CODE.replace('call', 'id')])(
    'any other edit starts the next: %j',
    (code) => expect(findWith(code)).toBeUndefined(),
  );

  test("a string isn't mistaken for a comment", () => {
    const hash = (code) => fingerprintCode(new Map([['a.ts', code]]));
    expect(hash("send('//', 1)")).not.toBe(hash("send('//', 2)"));
  });
});

test('a step that only tests earlier code is never unstarted', () => {
  const kv = findLab('lab4');
  const steps = listUntouched(kv, buildPrograms(kv)[0]);
  expect(steps).toContain('B2');
  expect(steps).not.toContain('B4');
});

describe('without a history', () => {
  const raft = findLab('lab3');
  const [skeleton] = buildPrograms(raft);
  const edit = (file, change) => new Map(skeleton).set(file, change(skeleton.get(file)));

  test('a step has been started once any of its todo calls is gone', () => {
    expect(listUntouched(raft, skeleton)).toContain('B2');
    for (const written of ['return 1', "// return todo('B2')"]) {
      const files = edit('raft.ts', (text) => text.replace("return todo('B2')", written));
      expect(listUntouched(raft, files)[0]).toBe('B3');
    }
  });

  test("changing the quotes or a challenge's todo starts no required step", () => {
    const expected = listUntouched(raft, skeleton);
    expect(
      listUntouched(
        raft,
        edit('raft.ts', (text) => text.replaceAll("'", '"')),
      ),
    ).toEqual(expected);
    const files = edit('raft.ts', (text) => text.replace("todo('E1')", ''));
    expect(listUntouched(raft, files)).toEqual(expected.filter((step) => step !== 'E1'));
  });

  test("deleting a file of helpers doesn't start the steps before it", () => {
    const files = new Map(skeleton);
    files.delete('snapshots.ts');
    expect(listUntouched(raft, files)).toEqual(
      listUntouched(raft, skeleton).filter((step) => step !== 'D2'),
    );
  });

  test.each(LABS.filter(({ id }) => id < 'lab7'))("$id's answers start no later step", (one) => {
    const answers = readAnswers(one);
    const [first, ...programs] = buildPrograms(one, answers);
    const all = listUntouched(one, first);
    const stepCards = readStepCards(one);
    for (const [index, { id }] of answers.entries()) {
      const untouched = listUntouched(one, programs[index]);
      expect(untouched, id).toEqual(expect.arrayContaining(all.filter((step) => step > id)));
      if (stepCards[id].todoFiles.length > 0) expect(untouched, id).not.toContain(id);
    }
  });
});

test('a challenge whose todo is gone counts as written, even if nothing in it passes', () => {
  const [required, challenge] = lab.parts.slice(-2);
  const isUnimplemented = (files) => {
    const untouched = findUntouchedSteps(lab, { ...createEvidence({}), files });
    const score = (part, verdict) => {
      const rows = part.scenarios.map((id) => ({ id, part: part.id, verdict }));
      return { part, rows: markStartedChallenges(rows, untouched) };
    };
    const parts = [score(required, 'pass'), score(challenge, 'fail')];
    return isUnimplementedPart(parts[1], parts);
  };
  const [skeleton] = buildPrograms(lab);
  expect(isUnimplemented(skeleton)).toBe(true);
  expect(isUnimplemented(new Map(skeleton).set('sealed-net.ts', ''))).toBe(true);
  expect(isUnimplemented(new Map(skeleton).set('sealed-net.ts', CODE))).toBe(false);
});

test('live output holds back only the failures of steps that may be unstarted', () => {
  const rows = createRows('fff');
  const suite = rows.map(({ id, steps }) => ({ id, scenario: { steps } }));
  const untouched = { steps: ['A3'], record: new Map() };
  const show = (type, target = { lab }) =>
    rows
      .flatMap((row) => holdBackUnwritten({ type, row }, target, untouched, suite))
      .flatMap(({ row, mayBeUnwritten }) => (mayBeUnwritten ? [] : row.id));
  expect(show('row')).toEqual(['a1', 'a2']);
  expect(show('verdict')).toEqual(['a1', 'a2']);
  expect(show('verdict', { lab, part: lab.parts[0], step: 'A3' })).toHaveLength(3);
});

test.each(LABS)("$id's assignment gives each step a task, an outcome and a section", (one) => {
  for (const [id, { task, outcome, anchor }] of Object.entries(readStepCards(one))) {
    expect(task, id).toMatch(/^[A-Z][^|`]+\.$/);
    expect(outcome, id).toMatch(/^\w[^|`]+\.$/);
    expect(anchor, id).toMatch(new RegExp(`^(step-${id}|part-${id[0]})-[\\w-]+$`, 'i'));
  }
});
