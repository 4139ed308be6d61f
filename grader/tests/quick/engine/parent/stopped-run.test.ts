import { expect, test } from 'vitest';
import { judgeScenario, type GradedScenario } from '../../../../engine/parent/score/score.ts';
import type { ExceededLimit } from '../../../../engine/protocol/messages.ts';
import { runOnce } from '../../../../engine/run/run.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { failureLines } from '../../../../formats/text/failure-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import type { NodeProgram, EventSample } from '../../../../kit/lab-kit.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import { FAULTS, type AnyEnv } from '../../../../../labs/lab7-project/types.ts';

const STYLE = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
const kit = await loadKit('lab7');
const [entry] = await readSuite({ ...findLab('lab7'), parts: findLab('lab7').parts.slice(0, 1) });
if (!entry) throw new Error('Lab 7 has scenarios');

/**
 * Loops forever. Each send waits for a save, so `spin` isn't on the stack when a message leaves.
 */
const program: NodeProgram = () => ({
  start(env: AnyEnv) {
    env.rpc.handle('Ping', () => true);
    async function spin(): Promise<void> {
      for (let n = 0; ; n++) {
        env.disk.save({ n });
        await Promise.all(['n2', 'n3'].map((to) => env.rpc.call(to, 'Ping', {})));
      }
    }
    return { claim: { survives: FAULTS }, get: spin, put: spin };
  },
});
const scenario = {
  ...entry.scenario,
  ignoredRules: ['majority-answers'],
  limits: { events: 23_000 },
};
const ignore = (): void => {};
const samples: EventSample[] = [];
const watchdog = {
  runBegins: ignore,
  nameNode: ignore,
  enterNode: ignore,
  leaveNode: ignore,
  onSample: (sample: EventSample) => void samples.push(sample),
};
const mapStack = (stack: string) =>
  /at (\w+\.)?spin\b/.test(stack) ? [{ file: 'spin.ts', line: 7, column: 1, name: 'spin' }] : [];
const report = (row: GradedScenario): string =>
  failureLines({ row, step: 'A1', otherCount: 0 }, kit, STYLE, 'whole').join('\n');

Error.stackTraceLimit = 30;
const run = await runOnce({ kit, scenario, program, seed: 's', watchdog }).finally(
  () => (Error.stackTraceLimit = 10),
);

test('a run that hits the event limit reports message counts and source lines', () => {
  expect(run.violation?.text).toMatch(/n1 sent \d+ messages in the last 1,000 events/);
  const [requests, replies] =
    run.stretch?.kinds.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? [];
  expect(requests).toMatchObject({ name: 'Ping', nodes: ['n1'] });
  expect(mapStack(requests?.stack ?? '')).toHaveLength(1);
  expect(replies).toMatchObject({ name: 'replies to Ping', nodes: ['n2', 'n3'] });
  expect(run.stretch?.messages).toBe((requests?.count ?? 0) + (replies?.count ?? 0));
  // Each round takes 21 ms: 1 ms for the save, and 10 ms for each of two messages.
  expect(run.stretch?.period).toBeCloseTo(21, 0);
  expect(run.stretch?.tail.at(-1)?.at).toBeGreaterThan(run.at - 5);
});

test.each([
  ['is a message storm', 600_000, 2, true],
  ['is slow code if it has few events', 25_000, 2, false],
  ['is slow code if it rarely sends messages', 600_000, 50, false],
])('a run that uses up its time %s, and has a timeline', (_, events, period, isStorm) => {
  const sample = { ...(samples[0] as EventSample), period };
  const exceeded: ExceededLimit = {
    kind: 'slow',
    node: 'n1',
    events,
    at: 1800,
    limit: 30_000,
    stack: '',
  };
  const outcome = { kind: 'hung', exceeded, done: 0, sample } as const;
  const text = report(judgeScenario(entry, [], true, outcome, mapStack));
  expect(/Message storm[^]*most\s+messages,\s+and\s+why\?/.test(text)).toBe(isStorm);
  expect(/expensive\s+operation/.test(text)).toBe(!isStorm);
  expect(text).toMatch(/\d+ Ping, from n1\n +sent at spin.ts:7 \(spin\)/);
  expect(text.match(/^ *[\d.]+ .*Ping/gm)?.length).toBeGreaterThan(4);
});

test.each([
  [600_000, 'hung', /^Message storm/],
  [25_000, 'broken', /the rule pings, at 1800 ms .* had used 30 s of CPU time/],
])('a rule that uses up its time on %i events gives the verdict %s', (events, verdict, text) => {
  const where = { node: 'n1', events, at: 1800, stack: '' };
  const exceeded = {
    kind: 'slow',
    ...where,
    limit: 30_000,
    checker: { rules: ['pings'] },
  } as const;
  const sample = { ...(samples[0] as EventSample), period: 2 };
  const row = judgeScenario(entry, [], true, { kind: 'hung', exceeded, done: 0, sample }, mapStack);
  expect(row).toMatchObject({ verdict, failure: { text: expect.stringMatching(text) } });
});

test('an early stop cuts off a long run, but lets a short one finish', async () => {
  const short = { kit, scenario: { ...scenario, limits: { events: 500 } }, program, seed: 's' };
  const cut = await runOnce({ ...short, earlyStop: { at: 50, graceEvents: 0 } });
  expect(cut).toMatchObject({ verdict: 'pass', isCut: true });
  expect(cut.at).toBeLessThanOrEqual(50);
  const whole = await runOnce({ ...short, earlyStop: { at: 50, graceEvents: 500 } });
  expect(whole.violation?.rule).toBe('run-ends');
});
