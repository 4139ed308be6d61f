import type { FaultKind, NodeId, Plain, RpcMessage } from '#harness';
import {
  crowdShard,
  defineScenario,
  drawShardKeys,
  moveKey,
  readKeys,
  replaceKeys,
  restartOwner,
  shardOf,
  transfer,
  type ShardStory,
} from '#kit/lab5';
import { drawDuration } from '#kit/wide';

const SERVERS = ['s1', 'g1', 'g2'];
const FAULTS: readonly FaultKind[] = [
  { kind: 'pause', node: 'c1' },
  { kind: 'crash', node: 'c1' },
  { kind: 'one-way', from: SERVERS, to: ['c1'] },
  { kind: 'isolate', node: 'c1' },
];

export default defineScenario({
  steps: ['D4'],
  points: 2,
  title: 'a transaction stays atomic no matter where its client stalls.',
  note: '20-transactions#abandoned-locks',
  shape: 'swarm',
  seeds: 24,
  witnesses: { stopped: 'a client stalled in the middle of a transaction' },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    const keys = drawShardKeys(dice, 3);
    const [first = '', second = ''] = keys;
    await story.move(shardOf(first), 'g1');
    await story.move(shardOf(second), 'g2');
    await transfer(story, 'c2', keys);
    await stallTransaction(story, keys);
  },
});

/** Stalls c1 partway through a transaction, and lets it continue after some random actions. */
async function stallTransaction(story: ShardStory, keys: readonly string[]): Promise<void> {
  const { dice } = story;
  const read = await readKeys(story, 'c1', keys);
  if (read.status !== 'ok') return;
  const stall = stopAfterReplies(story, dice.pick([1, 1, 2, 3, 4]), dice.pick(FAULTS));
  const write = { isOver: false };
  const within = dice.pick([1000, 10_000, 60_000]);
  const transaction = dice.chance(0.3)
    ? readKeys(story, 'c1', keys, { within })
    : replaceKeys(story, 'c1', keys, read.answers, { within });
  void transaction.then(() => (write.isOver = true));
  story.witness('stopped', await story.waitForProgress(() => stall.fault !== undefined));
  for (const act of pickActions(story, keys)) await act();
  const hasCrashed = !story.isUp('c1');
  stall.fault?.end();
  await story.until(() => write.isOver || hasCrashed, 70_000);
  await transfer(story, 'c1', keys);
}

/** Injects `harm` once the groups and the directory have sent c1 a total of `count` replies. */
function stopAfterReplies(story: ShardStory, count: number, harm: FaultKind) {
  const stall: { fault?: { end(): void } } = {};
  const isReplyTo = (client: NodeId, message: Plain): boolean =>
    client === 'c1' && (message as RpcMessage | null)?.kind === 'rpc-reply';
  let replies = 0;
  story.on('send', ({ to, message }) => {
    if (isReplyTo(to, message) && ++replies === count) stall.fault = story.nemesis.beginFault(harm);
  });
  return stall;
}

/** An action and its probability. */
type RandomAction = readonly [number, () => Promise<unknown>];

/**
 * Picks random actions: first disruptions that c1's locks must survive, and then calls by c2 on the
 * locked keys.
 */
function pickActions(story: ShardStory, keys: readonly string[]): (() => Promise<unknown>)[] {
  const { dice, nemesis } = story;
  const forBoth = (act: (story: ShardStory, key: string) => Promise<void>) => async () => {
    for (const key of keys.slice(0, 2)) await act(story, key);
  };
  const withoutDirectory = async (): Promise<void> => {
    const cut = nemesis.cut('c2', 's1');
    await readKeys(story, 'c2', keys, { within: 1000 });
    await story.get('c2', { key: dice.pick(keys), within: 1000 });
    cut.end();
  };
  // Writes the keys in shard order, which is how most clerks lock them.
  const putEach = async (): Promise<void> => {
    for (const key of keys.toSorted((a, b) => shardOf(a) - shardOf(b)))
      await story.put('c2', { key });
  };
  const survived: readonly RandomAction[] = [
    [0.4, forBoth(restartOwner)],
    [0.4, forBoth(moveKey)],
    [0.35, () => story.sleep(drawDuration(dice, 3000, 70_000))],
    [0.08, () => crowdShard(story, dice.pick(keys))],
  ];
  const met: readonly RandomAction[] = [
    [0.3, withoutDirectory],
    [0.5, putEach],
    [0.4, () => transfer(story, 'c2', dice.shuffled(keys).slice(0, dice.integer(1, 3)))],
    [0.4, () => story.get('c2', { key: dice.pick(keys) })],
  ];
  return [...dice.shuffled(survived), ...met]
    .filter(([part]) => dice.chance(part))
    .map(([, act]) => act);
}
