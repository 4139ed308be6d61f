import type { Millis, NodeId } from '#harness';
import { defineScenario, executeOutOfOrder, type BankStory } from '#kit/lab1';

const NODES = ['c1', 'c2', 'c3', 'c4'];
/** The number of calls that each client completes per round while an older call stays pending. */
const LONG = [64, 14];
const SHORT = [16, 4];
const LENGTH = 1800;

/** How long to wait after a call times out, in case a slow server is still about to reply. */
const LAST_REPLY: Millis = 4000;

/** Sets a long owner name, and returns the length of the previous name (0 if the call fails). */
async function setOwner(
  story: BankStory,
  node: NodeId,
  memo = story.nextMemo(),
  options: { within?: Millis } = {},
): Promise<number> {
  const owner = memo.padEnd(LENGTH, ' of the house of');
  const outcome = await story.call(node, 'setOwner', { memo, account: 'house', owner }, options);
  return outcome.status === 'ok' ? (outcome.value.previous?.length ?? 0) : 0;
}

const copyFirstMessages = ({ nemesis }: BankStory, from: NodeId): { release(): void }[] =>
  ['note', 'request'].map((kind) => nemesis.holdCopy({ from, kind, times: 1 }));

/** The bank must not execute a call again after it has discarded the result. */
async function deliverLateCopies(story: BankStory, copies: { release(): void }[]): Promise<void> {
  story.note('A late duplicate of the first request arrives from each client.');
  for (const copy of copies) copy.release();
  await story.sleep(100);
}

/** The bank must not keep a result forever just because its client never received it. */
async function abandonCalls(story: BankStory): Promise<void> {
  const { nemesis } = story;
  story.note('One call per client returns unknown, and will never be retried.');
  const stale = NODES.map(() => story.nextMemo());
  const unheard = nemesis.drop({ from: 'bank', where: story.matchCalls(...stale) });
  await Promise.all(NODES.map((node, i) => setOwner(story, node, stale[i], { within: 4500 })));
  await story.sleep(LAST_REPLY);
  unheard.lift();
}

/** The bank must keep a pending call's result through many newer calls and a crash. */
async function overtakePendingCalls(story: BankStory): Promise<void> {
  const { nemesis, dice } = story;
  const answered = new Map<NodeId, number>();
  let open: string[] = [];
  let length = 0;
  story.on('deliver', ({ node, from, message }) => {
    if (node !== 'bank') return;
    const others = answered.get(from) ?? 0;
    if (others < 50 || !open.includes(story.memoOf(message, from, node) ?? '')) return;
    story.witness('old', [...answered.values()].reduce((sum, calls) => sum + calls, 0) >= 256);
  });
  const setOwnerRepeatedly = async (node: NodeId, times: number): Promise<void> => {
    for (let n = 1; n <= times; n++) {
      const returned = await setOwner(story, node);
      length += returned;
      answered.set(node, n);
    }
  };
  for (const others of story.isCase(CASES.long) ? LONG : SHORT) {
    story.note(`One call per client stays pending while ${others} others are answered.`);
    open = NODES.map(() => story.nextMemo());
    const lost = nemesis.drop({ from: 'bank', where: story.matchCalls(...open) });
    const calls = NODES.map((node, i) => setOwner(story, node, open[i], { within: 600_000 }));
    await story.until(() => open.every((memo) => story.isExecuted(memo)));
    await Promise.all(NODES.map((node) => setOwnerRepeatedly(node, others)));

    story.note('The bank crashes, and the pending calls are retried.');
    nemesis.crash('bank', { for: dice.between(30, 300) });
    lost.lift();
    story.world.declareCalm();
    await Promise.all(calls);
    answered.clear();
  }
  story.witness('much', length > 5e5);
}

/** The pending calls' numbers cross from 9 to 10, where string order and numeric order differ. */
async function retryManyAtOnce(story: BankStory): Promise<void> {
  story.note('A new client makes four calls, and then ten at once whose replies are lost.');
  story.addClients(['c5']);
  for (let left = 4; left > 0; left--) await story.deposit('c5', 1);
  const memos = Array.from({ length: 10 }, () => story.nextMemo());
  story.dropReplies(memos);
  const deposit = (memo: string) =>
    story.call('c5', 'deposit', { memo, account: 'alice', amount: 1 }, { within: 600_000 });
  await Promise.all(memos.map(deposit));
}

const CASES = {
  long: { seeds: [1], every: 2, name: 'the calls return over half a megabyte' },
  outOfOrder: { seeds: [2], every: 2, name: 'calls are overtaken, and many retry at once' },
};

export default defineScenario({
  steps: ['C2'],
  points: 4,
  title: "a server's memory stays small, but it forgets no result that is still needed.",
  note: '05-exactly-once#forgetting',
  cites: 'Liskov, Shrira & Wroclawski 1991',
  shape: 'story',
  extraRules: ['bounds-server-memory'],
  cases: CASES,
  witnesses: {
    old: 'a call was retried after 50 newer calls by its client, and 256 in total',
    much: 'calls returned more than half a megabyte in total',
    copies: 'a late duplicate arrived from every client',
  },
  async run(story) {
    let copies = 0;
    story.on('deliver', ({ node, copy }) => {
      story.witness('copies', node === 'bank' && copy === 2 && ++copies === NODES.length);
    });
    story.addBank();
    story.addClients(NODES);
    const kept = NODES.flatMap((from) => copyFirstMessages(story, from));
    await abandonCalls(story);
    await overtakePendingCalls(story);
    await deliverLateCopies(story, kept);
    if (!story.isCase(CASES.outOfOrder)) return;
    await executeOutOfOrder(story);
    await retryManyAtOnce(story);
  },
});
