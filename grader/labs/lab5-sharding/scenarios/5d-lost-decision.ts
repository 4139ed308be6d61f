import { parseClientRequest } from '#kit/lab4';
import {
  crowdShard,
  decisionKey,
  defineScenario,
  matchDecisions,
  readKeys,
  replaceKeys,
  type ShardStory,
} from '#kit/lab5';

const KEYS = ['a', 'b'];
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
    for (const loss of ['asked', 'answered'] as const)
      if (!(await loseDecision(story, loss))) return;
    for (const method of ['PrepareTransaction', 'DecideTransaction'])
      if (!(await loseStep(story, method))) return;
    if (story.isCase(CASES.abortedFirst)) await abortFirst(story);
    if (story.isCase(CASES.restart)) await restartClient(story);
    if (story.isCase(CASES.replyAtDeadline)) await loseOutcome(story, 'answered', 'deadline');
    if (story.isCase(CASES.requestAtDeadline)) await loseOutcome(story, 'asked', 'deadline');
    if (story.isCase(CASES.replyAtEviction)) await loseOutcome(story, 'answered', 'eviction');
    if (story.isCase(CASES.requestAtEviction)) await loseOutcome(story, 'asked', 'eviction');
    if (story.isCase(CASES.readingMap)) await decideWhileReadingMap(story);
  },
});

/** Loses c1's decision or its confirmation while c2 waits. Returns false if c1 can't read. */
async function loseDecision(story: ShardStory, loss: 'asked' | 'answered'): Promise<boolean> {
  const { nemesis } = story;
  const read = await readKeys(story, 'c1', KEYS);
  if (read.status !== 'ok') return false;
  const decisions = nemesis.drop(matchDecisions('c1', loss));
  // If the program sends its decision before recording it, only one group receives it.
  const telling = nemesis.drop({ from: 'c1', to: 'g2', method: 'DecideTransaction' });
  const write = replaceKeys(story, 'c1', KEYS, read.answers);
  await story.waitForProgress(() => decisions.count > 0);
  story.witness(loss, decisions.count > 0);
  const other = readKeys(story, 'c2', KEYS);
  await story.waitForSend('c2');
  await story.sleep(LOSS_TIME);
  decisions.lift();
  telling.lift();
  await Promise.all([write, other]);
  await readKeys(story, 'c2', KEYS);
  return true;
}

/** Loses one request to a group, or its reply. Returns false if c1 can't read. */
async function loseStep(story: ShardStory, method: string): Promise<boolean> {
  const kind = story.dice.pick(['rpc', 'rpc-reply']);
  const read = await readKeys(story, 'c1', KEYS);
  if (read.status !== 'ok') return false;
  const lost = story.nemesis.drop({ kind, method, times: 1 });
  await replaceKeys(story, 'c1', KEYS, read.answers);
  await story.waitForProgress(() => lost.count > 0);
  lost.lift();
  return true;
}

/** Records `abort` just before c1's own decision arrives, as an impatient client would. */
async function abortFirst(story: ShardStory): Promise<void> {
  let key = '';
  story.on('send', ({ node, message }) => {
    const asked = parseClientRequest(message)?.args.operation.key;
    if (node === 'c1' && asked?.startsWith(decisionKey(''))) key = asked;
  });
  const held = story.nemesis.hold(matchDecisions('c1', 'asked'));
  const write = replaceKeys(story, 'c1', ['c', 'd'], [null, null]);
  if (await story.waitForProgress(() => held.count > 0)) {
    const args = { operation: { op: 'cas', key, expected: null, value: 'abort' } };
    story.nemesis.forge('c2', 's1', { kind: 'rpc', method: 'ClientRequest', call: -1, args });
    await story.sleep(20);
  }
  held.lift();
  held.release();
  await write;
}

/** Has c1 abort two transactions after a restart. If it reuses an ID, it finds an old `commit`. */
async function restartClient(story: ShardStory): Promise<void> {
  // Once c2 has read the keys, c1 holds no locks.
  await readKeys(story, 'c2', KEYS);
  story.crash('c1');
  story.restart('c1');
  for (let i = 0; i < 2; i++) await replaceKeys(story, 'c1', KEYS, [null, null]);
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

/**
 * Makes c1's `cas` on the directory return `unknown`. That may leave locks which nobody clears
 * before step D3, so the transaction bypasses `story.transact`, whose keys the final check reads.
 */
async function loseOutcome(
  story: ShardStory,
  loss: 'asked' | 'answered',
  cause: 'deadline' | 'eviction',
): Promise<void> {
  const lost = story.nemesis.drop(matchDecisions('c1', loss));
  const write = { op: 'cas', key: 'c', expected: null, value: story.nextValue() };
  const options = cause === 'deadline' ? { within: 500 } : {};
  const outcome = story.world.invoke('c1', 'transact', 0, [write], options);
  if (cause === 'deadline') await outcome;
  else if (await story.waitForProgress(() => lost.count > 0)) await crowdShard(story, 'h');
  lost.lift();
  await outcome;
  // An expired session could also leave locks in the final check, so give the clients new ones.
  if (cause === 'eviction') {
    story.crash('c1', 'c2');
    story.restart('c1', 'c2');
  }
}
