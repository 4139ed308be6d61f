import { parseClientRequest } from '#kit/lab4';
import {
  abandonAndMoveOn,
  crowdShard,
  decisionKey,
  defineScenario,
  matchDecisions,
  matchStage,
  readKeys,
  replaceKeys,
  type ShardStory,
  transactAs,
  TRANSACTION_KINDS,
  type TransactionKind,
  varyKeys,
  varyKind,
} from '#kit/lab5';

type Loss = 'asked' | 'answered';

/** Long enough for another client to give up waiting for a lock. */
const LOSS_TIME = 400;

const CASES = {
  abortedFirst: {
    seeds: [2],
    every: 8,
    shuffle: 'ending',
    name: 'a different client records abort first',
  },
  restart: {
    seeds: [3],
    every: 8,
    shuffle: 'ending',
    name: 'the client restarts, and then aborts twice',
  },
  replyAtDeadline: {
    seeds: [4],
    every: 8,
    shuffle: 'ending',
    name: "the directory's replies are lost until the deadline",
  },
  requestAtDeadline: {
    seeds: [5],
    every: 8,
    shuffle: 'ending',
    name: 'the decision is lost until the deadline',
  },
  replyAtEviction: {
    seeds: [6],
    every: 8,
    shuffle: 'ending',
    name: "the directory's replies are lost until the session expires",
  },
  requestAtEviction: {
    seeds: [7],
    every: 8,
    shuffle: 'ending',
    name: 'the decision is lost until the session expires',
  },
  readingMap: {
    seeds: [8],
    every: 8,
    shuffle: 'ending',
    name: 'a new client decides while it may still be reading the map',
  },
};

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a transaction takes effect once and as recorded, even if a message is lost.',
  note: '20-transactions#replicating-the-decision',
  shape: 'story',
  extraRules: ['tx/ends-by-deadline'],
  cases: CASES,
  witnesses: {
    asked: 'a request to record a decision was lost',
    answered: 'the reply to a request to record a decision was lost',
  },
  async run(story) {
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.move(1, 'g2');
    if (!(await loseDecision(story, 'asked', varyKind(story)))) return;
    if (!(await loseDecision(story, 'answered', varyKind(story, 4)))) return;
    if (!(await loseStep(story, 'PrepareTransaction', varyKind(story, 1)))) return;
    if (!(await loseStep(story, 'DecideTransaction', varyKind(story, 5)))) return;
    if (story.isCase(CASES.abortedFirst))
      for (const [i, kind] of TRANSACTION_KINDS.entries()) await abortFirst(story, kind, i);
    if (story.isCase(CASES.restart)) await restartClient(story);
    if (story.isCase(CASES.replyAtDeadline)) await loseUntilDeadline(story, 'answered');
    if (story.isCase(CASES.requestAtDeadline)) await loseUntilDeadline(story, 'asked');
    if (story.isCase(CASES.replyAtEviction)) await loseUntilEviction(story, 'answered');
    if (story.isCase(CASES.requestAtEviction)) await loseUntilEviction(story, 'asked');
    if (story.isCase(CASES.readingMap)) await decideWhileReadingMap(story);
  },
});

/** Loses c1's decision or its confirmation while c2 waits. Returns false if c1 can't read. */
async function loseDecision(
  story: ShardStory,
  loss: Loss,
  kind: TransactionKind,
): Promise<boolean> {
  const { nemesis } = story;
  const keys = varyKeys(story);
  const read = await readKeys(story, 'c1', keys);
  if (read.status !== 'ok') return false;
  const decisions = nemesis.drop(matchDecisions('c1', loss));
  // If the program sends its decision before recording it, only one shard receives it.
  const telling = nemesis.drop(matchStage('c1', 'later decisions'));
  const stalled = transactAs(story, 'c1', kind, keys, read.answers);
  await story.waitForProgress(() => decisions.count + telling.count > 0);
  const other = readKeys(story, 'c2', keys);
  await story.waitForSend('c2');
  await story.sleep(LOSS_TIME);
  story.witness(loss, decisions.count > 0);
  decisions.lift();
  telling.lift();
  await Promise.all([stalled, other]);
  await readKeys(story, 'c2', keys);
  return true;
}

/** Loses one request to a group, or its reply. Returns false if c1 can't read. */
async function loseStep(
  story: ShardStory,
  method: string,
  kind: TransactionKind,
): Promise<boolean> {
  const { dice } = story;
  const keys = varyKeys(story);
  const read = await readKeys(story, 'c1', keys);
  if (read.status !== 'ok') return false;
  const which = { kind: dice.pick(['rpc', 'rpc-reply']), skip: dice.pick([0, 1]) };
  const lost = story.nemesis.drop({ ...which, method, times: 1 });
  await transactAs(story, 'c1', kind, keys, read.answers);
  await story.waitForProgress(() => lost.count > 0);
  lost.lift();
  return true;
}

/** Records `abort` just before c1's own decision arrives, as an impatient client would. */
async function abortFirst(story: ShardStory, kind: TransactionKind, round: number): Promise<void> {
  let key = '';
  story.on('send', ({ node, message }) => {
    const asked = parseClientRequest(message)?.args.operation.key;
    if (node === 'c1' && asked?.startsWith(decisionKey(''))) key = asked;
  });
  const held = story.nemesis.hold(matchDecisions('c1', 'asked'));
  const stalled = transactAs(story, 'c1', kind, [`c${round}`, `d${round}`], []);
  if (await story.waitForProgress(() => held.count > 0)) {
    const args = { operation: { op: 'cas', key, expected: null, value: 'abort' } };
    const call = -1 - round;
    story.nemesis.forge('c2', 's1', { kind: 'rpc', method: 'ClientRequest', call, args });
    await story.sleep(20);
  }
  held.lift();
  held.release();
  await stalled;
}

/** Has c1 abort two transactions after a restart. If it reuses an ID, it finds an old `commit`. */
async function restartClient(story: ShardStory): Promise<void> {
  const keys = varyKeys(story);
  // Once c2 has read the keys, c1 holds no locks.
  await readKeys(story, 'c2', keys);
  story.crash('c1');
  story.restart('c1');
  for (let i = 0; i < 2; i++) await replaceKeys(story, 'c1', keys, []);
}

/** Loses a new client's decision while its first read of the map may still be running. */
async function decideWhileReadingMap(story: ShardStory): Promise<void> {
  for (let i = 0; i < 30; i++) await story.move(7, i % 2 ? 'g1' : 'g2');
  story.startClients(['c3']);
  const lost = story.nemesis.drop({ ...matchDecisions('c3', 'asked'), times: 1 });
  const write = replaceKeys(story, 'c3', ['c'], [null]);
  await story.waitForProgress(() => lost.count > 0);
  lost.lift();
  await write;
}

/** Has each kind of transaction reach its deadline while it waits for the directory. */
async function loseUntilDeadline(story: ShardStory, loss: Loss): Promise<void> {
  for (const kind of TRANSACTION_KINDS) await abandonAndMoveOn(story, kind, loss);
}

/**
 * Expires c1's session while it waits for the directory. That may leave locks which nobody clears
 * before step D3, so the final check must not read the transaction's key.
 */
async function loseUntilEviction(story: ShardStory, loss: Loss): Promise<void> {
  const lost = story.nemesis.drop(matchDecisions('c1', loss));
  const write = { op: 'cas', key: 'c', expected: null, value: story.nextValue() } as const;
  const outcome = story.transactUnnoted('c1', [write], 0);
  if (await story.waitForProgress(() => lost.count > 0)) await crowdShard(story, 'h');
  lost.lift();
  await outcome;
  // An expired session could also leave locks in the final check, so give the clients new ones.
  story.crash('c1', 'c2');
  story.restart('c1', 'c2');
}
