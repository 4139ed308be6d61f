import { OperationDice } from '#kit/lab4';
import {
  defineScenario,
  drawShardKeys,
  moveKey,
  restartGroupsAfterSnapshots,
  readKeys,
  type ShardStory,
} from '#kit/lab5';
import { drawCount, followRun, OVER_128, OVER_256, splitTexts, type TextPair } from '#kit/wide';

const GROUPS = ['g1', 'g2'];
/** Keeps a shard, including the results saved in its sessions, within the contract's 4 KB. */
const MAX_VALUE_LENGTH = 64;

/** Writes all the key-value pairs in one transaction, and reads them in another. */
async function writeTogether(story: ShardStory, pairs: readonly TextPair[]): Promise<void> {
  const writes = pairs.map(([key, value]) => ({ op: 'cas', key, expected: null, value }) as const);
  await story.transact('c1', writes);
  await readKeys(
    story,
    'c1',
    pairs.map(([key]) => key),
  );
}

const ALL_SHARDS = 'abcdefgh';
const createManyPairs = (): TextPair[] =>
  Array.from({ length: OVER_128 }, (_, i) => [`${ALL_SHARDS.charAt(i % 8)}.${i}`, `${i}`]);

async function transactHundreds(story: ShardStory): Promise<void> {
  await story.healCluster();
  for (let i = 0; i < OVER_256; i++) {
    const expected = i === 0 ? null : `${i - 1}`;
    const outcome = await story.transact('c1', [
      { op: 'cas', key: 'count', expected, value: `${i}` },
    ]);
    if (outcome.status !== 'ok') return;
  }
}

const CASES = {
  manyKeys: { seeds: [2], every: 10, name: 'one transaction writes 130 keys' },
  similarKeys: { seeds: [3], every: 10, name: 'different writes look equal when joined' },
  manyTransactions: { seeds: [4], every: 10, name: 'a client makes 260 more transactions' },
};

export default defineScenario({
  steps: ['D1'],
  points: 2,
  title: 'transactions work with many keys and any values, including null and the empty string.',
  note: '20-transactions#multi-key-compare-and-swap',
  shape: 'swarm',
  seeds: 6,
  cases: CASES,
  witnesses: { removed: 'a transaction removed a key' },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: GROUPS.length, transactions: true });
    story.startClients(['c1', 'c2']);
    await story.join(GROUPS);
    restartGroupsAfterSnapshots(story, followRun(story), GROUPS);
    const keys = drawShardKeys(dice, 6);
    const draws = new OperationDice(story, keys, MAX_VALUE_LENGTH);
    const known = new Map<string, string | null>();
    const drawOperation = (key: string) => {
      if (dice.chance(0.3)) return { op: 'get', key } as const;
      const expected = dice.chance(0.9) ? (known.get(key) ?? null) : draws.drawAwkwardValue();
      const value = dice.chance(0.6) ? draws.drawAwkwardValue() : draws.drawOwnText();
      return { op: 'cas', key, expected, value } as const;
    };
    // The calls must not overlap, or the rules couldn't check values that are written twice.
    await story.append('c2', { key: dice.pick(keys) });
    for (let i = Math.max(25, drawCount(dice, 1, 120)); i > 0; i--) {
      const operations = dice
        .shuffled(keys)
        .slice(0, dice.pick([1, 2, 2, 3, 6]))
        .map(drawOperation);
      const outcome = await story.transact(dice.chance(0.9) ? 'c1' : 'c2', operations);
      if (outcome.status !== 'ok') break;
      const isMet = operations.every(
        (one, j) => one.op === 'get' || one.expected === outcome.answers[j],
      );
      for (const [j, one] of operations.entries()) {
        const isWritten = isMet && one.op === 'cas';
        known.set(one.key, isWritten ? one.value : (outcome.answers[j] ?? null));
        story.witness('removed', isWritten && one.value === null && one.expected !== null);
      }
      if (dice.chance(0.2)) await story.call('c2', draws.draw(0.5));
      // Before step D4, a shard may move only when all its locks are gone.
      if (dice.chance(0.04)) await story.sleep(1000).then(() => moveKey(story, dice.pick(keys)));
    }
    if (story.isCase(CASES.manyKeys)) await writeTogether(story, createManyPairs());
    if (story.isCase(CASES.similarKeys)) await writeTogether(story, splitTexts(ALL_SHARDS).flat());
    if (story.isCase(CASES.manyTransactions)) await transactHundreds(story);
  },
});
