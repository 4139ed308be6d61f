/** Part B: table-driven tests of duplicate detection, and a scenario to use as a template. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab4';
import { expect, test } from 'vitest';
import { kv } from './sessions.ts';
import type { ClientRequestReply, KvState } from './types.ts';

/** Before step C3, sessions don't have to be opened explicitly. */
function openSession(state: KvState, clientId: string): KvState {
  try {
    return kv.openSession(state, clientId);
  } catch {
    return state;
  }
}

/** Each request arrives after client c1 has appended "a" in call 1 and "b" in call 2. */
test.each<[string, string, number, ClientRequestReply | 'any reply', string]>([
  ['a new call is executed', 'c1', 3, { status: 'ok', answer: 'ab' }, 'abn'],
  ['a number may be left out', 'c1', 7, { status: 'ok', answer: 'ab' }, 'abn'],
  ['a copy of the last call gets its first answer', 'c1', 2, { status: 'ok', answer: 'a' }, 'ab'],
  ['a copy of an older call changes nothing', 'c1', 1, 'any reply', 'ab'],
  ['another client has numbers of its own', 'c2', 1, { status: 'ok', answer: 'ab' }, 'abn'],
])('B3: %s', (_what, clientId, sequenceNum, reply, after) => {
  const append = (
    state: KvState,
    value: string,
    session: { clientId: string; sequenceNum: number },
  ) => kv.answerRequest(state, { operation: { op: 'append', key: 'x', value }, session });
  let state = openSession(openSession(kv.empty, 'c1'), 'c2');
  state = append(state, 'a', { clientId: 'c1', sequenceNum: 1 }).state;
  state = append(state, 'b', { clientId: 'c1', sequenceNum: 2 }).state;
  const answered = append(state, 'n', { clientId, sequenceNum });
  if (reply !== 'any reply') expect(answered.reply).toEqual(reply);
  expect(kv.read(answered.state, 'x')).toBe(after);
});

const lostReplies = defineScenario({
  steps: ['B3'],
  points: 0,
  title: 'an append takes effect once, although replies to its clerk are lost.',
  note: '18-replicated-kv#duplicates-in-the-log',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startServers(3);
    story.startClients(['c1', 'c2']);
    await story.waitForLeader();
    const loss = story.nemesis.drop({ from: story.serverIds, to: 'c1' });
    const appended = story.append('c1');
    await story.sleep(700);
    loss.lift();
    await appended;
    await story.append('c2');
    // c2 does a final read after all faults have ended.
    await story.settle('c2');
  },
});

test('B3: an append takes effect once, although replies to its clerk are lost', async () => {
  const { run, timeline } = await runScenario(lostReplies, { lab: 'lab4' });
  expect(run.verdict, timeline()).toBe('pass');
});
