import { defineScenario, matchSteps, parseStep, parseStepReply, type ShardStory } from '#kit/lab5';
import { OperationDice, parseClientRequest } from '#kit/lab4';

/**
 * Returns a function that makes a write. The first seeds use only appends, which give the clearest
 * report. Later seeds mix all kinds of writes.
 */
function createWriter(story: ShardStory) {
  const operations = new OperationDice(story, ['a'], 20);
  return async (client: string, clerk: number): Promise<unknown> => {
    if (story.isCase(CASES.onlyAppends)) return story.append(client, { clerk });
    const operation = operations.drawWrite();
    return operations.noteOutcome(operation, await story.call(client, operation, { clerk }));
  };
}

/** Holds back a client's write, and delivers it to the old owner right after FreezeShard. */
async function writeDuringFreeze(story: ShardStory, from: string, to: string): Promise<void> {
  await story.waitForProgress(() => story.map.hasArrived());
  await story.append('c1');
  const requests = story.nemesis.hold({ from: 'c1', to: from });
  const write = story.append('c1');
  await story.waitForProgress(() => requests.count > 0);
  const freezes = story.nemesis.hold(matchSteps('FreezeShard', { to: from }));
  const move = story.move(0, to);
  await story.waitForProgress(() => freezes.count > 0);
  for (const held of [freezes, requests]) {
    held.lift();
    held.release();
  }
  await Promise.all([write, move]);
}

const CASES = {
  onlyAppends: { seeds: [1, 2, 3, 4], name: 'every write is an append' },
};

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'only one group serves a read or write that arrives while its shard moves.',
  note: '19-sharding#shard-ownership',
  shape: 'story',
  cases: CASES,
  witnesses: { met: 'a request arrived while its shard was being frozen' },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2', 'c3'], 3);
    const freezing = new Set<string>();
    story.on('deliver', ({ node, message }) => {
      if (parseStep(message)?.method === 'FreezeShard') freezing.add(node);
      story.witness('met', freezing.has(node) && parseClientRequest(message) !== undefined);
    });
    story.on('send', ({ node, message }) => {
      if (parseStepReply(message)?.method === 'FreezeShard') freezing.delete(node);
    });
    await story.join(['g1', 'g2']);
    const clerks = story.clientIds.flatMap((client) => [0, 1].map((clerk) => ({ client, clerk })));
    await Promise.all(clerks.map(({ client, clerk }) => story.append(client, { clerk })));
    // The old owner keeps its copy for a while, so a clerk with a stale map may try to read it.
    const late = story.nemesis.delay(matchSteps('DeleteShard'), 60);
    const until = story.now() + 400;
    // Each write returns the previous value, so the next one reveals a lost or repeated write.
    const write = createWriter(story);
    const writes = clerks.map(async ({ client, clerk }) => {
      for (; story.now() < until; await story.sleep(story.dice.between(0, 10)))
        await write(client, clerk);
    });
    const reads = async (): Promise<void> => {
      for (; story.now() < until; await story.sleep(story.dice.between(30, 90)))
        await story.get('c3', { clerk: 2 });
    };
    const reading = reads();
    for (const group of ['g1', 'g2', 'g1', 'g2']) {
      await story.sleep(story.dice.between(20, 60));
      await story.move(0, group);
    }
    await Promise.all([...writes, reading]);
    if (!story.witnessed.has('met')) {
      await writeDuringFreeze(story, 'g2', 'g1');
      await writeDuringFreeze(story, 'g1', 'g2');
    }
    // Test a read that happens after the install but before the delete. Dropping DeleteShard keeps
    // that window open, no matter how slow the program is.
    await story.get('c3', { clerk: 2 });
    late.lift();
    story.nemesis.drop(matchSteps('DeleteShard'));
    void story.changeMap({ move: 0, to: 'g1' });
    await story.waitForProgress(
      () => story.map.newest.shards[0] === 'g1' && story.map.hasArrived(),
    );
    await story.append('c1');
    await story.get('c3', { clerk: 2 });
  },
});
