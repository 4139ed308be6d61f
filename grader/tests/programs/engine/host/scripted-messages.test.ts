/** A shrunk run must be one that could happen, or its report might blame correct code. */
import path from 'node:path';
import { expect, test } from 'vitest';
import type { TraceEvent } from '#harness';
import { mutantFolder } from '../../../../course/paths.ts';
import { loadProgram } from '../../../../labs/run-scenario.ts';
import { shorteningOf } from './swarms.ts';

/** Returns the events of a mutant's failing run, before and after shrinking. */
async function shrinkFailure(id: string, mutant: string, scenario: string) {
  const { lab, shorten } = await shorteningOf(id);
  const program = await loadProgram(path.join(mutantFolder(lab), `${mutant}.ts`), lab);
  const { script, short, runs } = await shorten(scenario, program);
  const whole: TraceEvent[] = [];
  const shrunk: TraceEvent[] = [];
  await runs(script, undefined, (event) => whole.push(event));
  await runs(short.script, undefined, (event) => shrunk.push(event));
  return { whole, shrunk };
}

const listMessages = (events: readonly TraceEvent[], isForged: boolean) =>
  events.filter((one) => one.type === 'send' && !!one.forged === isForged).map((e) => e.message);

const listAnswers = (events: readonly TraceEvent[]) =>
  listMessages(events, true)
    .filter(({ kind }) => kind === 'rpc-reply')
    .map((reply) => ({
      reply,
      request: listMessages(events, false).find(({ call }) => call === reply.call),
    }));

test('a scripted reply still answers its own request', async () => {
  const { whole, shrunk } = await shrinkFailure('lab3', 'a1-deaf-to-answers', '3a-newer-term');
  expect(listAnswers(shrunk)).not.toEqual([]);
  expect(listAnswers(shrunk).length).toBeLessThan(listAnswers(whole).length);
  for (const answer of listAnswers(shrunk)) expect(listAnswers(whole)).toContainEqual(answer);
});

test('a replayed message keeps its original', async () => {
  const { shrunk } = await shrinkFailure('lab1', 'e5-one-key-for-all', '1e-replayer');
  expect(listMessages(shrunk, true)).toHaveLength(1);
  expect(listMessages(shrunk, false)).toContainEqual(listMessages(shrunk, true)[0]);
});

test('an altered message keeps its original', async () => {
  const { shrunk } = await shrinkFailure('lab1', 'e11-seals-the-beginning', '1e-forger');
  const altered = shrunk.find(({ type }) => type === 'tamper');
  const original = shrunk.find(({ type, id }) => type === 'send' && id === altered.id);
  // The attacker changes only the arguments.
  expect({ ...altered.message, args: null }).toEqual({ ...original.message, args: null });
});

test('an edited copy keeps its original', async () => {
  const { shrunk } = await shrinkFailure('lab1', 'e3-glued-text', '1e-forger');
  const [copy] = listMessages(shrunk, true);
  expect(listMessages(shrunk, false).map(({ extra }) => extra)).toContainEqual(copy.extra);
});
