import type { NodeId } from '#harness';
import { waitForApply } from '#kit/lab3';
import {
  CROWD,
  defineScenario,
  drawStoreKeys,
  matchClientRequests,
  OperationDice,
  sendCrowd,
  type KvStory,
} from '#kit/lab4';

const CLIENTS = ['c1', 'c2', 'c3'];
/** Long enough to ask each server, even for a clerk that waits 2 seconds for each reply. */
const CALL_DEADLINE = 7000;

export default defineScenario({
  steps: ['D3'],
  points: 2,
  title: 'a `session` read is answered, but never with older data than its clerk has seen.',
  note: '18-replicated-kv#session-reads',
  cites: 'Terry and others, Session Guarantees for Weakly Consistent Replicated Data (1994)',
  shape: 'swarm',
  extraRules: ['answers-session-reads'],
  witnesses: { old: 'a server that lacked a confirmed write answered a session read' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startReadIndexServers(3);
    story.startClients(CLIENTS);
    story.startClients(['c4'], CROWD);
    if (!(await story.makeLeader('n1'))) return;
    const keys = drawStoreKeys(dice, 3);
    const operations = new OperationDice(story, keys);
    const write = (client: NodeId, key?: string) => story.call(client, operations.drawWrite(key));
    // Vary the number of writes before n3 is partitioned, so that its last index has one or two
    // digits and it may or may not have a snapshot. c3 makes no calls yet.
    for (let i = dice.pick([3, 6, 35]); i > 0; i--) await write(dice.pick(['c1', 'c2']));
    await waitForApply(story, story.lastApplied('n1'));
    nemesis.partition(['n3'], ['n1', 'n2']);
    if (dice.chance(0.3)) {
      story.crash('n3');
      story.restart('n3');
    }
    for (const key of keys) for (let i = 0; i < 2; i++) await story.put('c2', { key });
    const readAll = async (clients: readonly NodeId[], key: string, within: number) => {
      const answers = await Promise.all(
        clients.map((one) => readAt(story, 'n3', one, key, within)),
      );
      story.witness('old', answers.includes(true));
    };
    await readAll(['c1', 'c3'], dice.pick(keys), CALL_DEADLINE);
    // c1 and c3 each see a newer value, through different kinds of calls.
    const key = dice.pick(keys);
    const ways = dice.shuffled([
      (client: NodeId) => story.get(client, { key }),
      (client: NodeId) => readAt(story, 'n2', client, key, CALL_DEADLINE),
      (client: NodeId) => story.cas(client, 'other', story.nextValue(), { key }),
      (client: NodeId) => story.append(client, { key }),
    ]);
    for (const [i, client] of ['c1', 'c3'].entries()) await ways[i]?.(client);
    if (dice.chance(0.3)) {
      // The guarantee must hold even after a clerk's session has expired.
      await sendCrowd(story, 'c4', { key: 'crowd' });
      await Promise.all(CLIENTS.map((client) => story.put(client, { key: 'crowd' })));
    }
    await readAll(CLIENTS, key, 1300);
    // A clerk may register before a session read, so this time, let registrations through.
    const match = matchClientRequests({ to: ['n1', 'n2'] });
    const block = nemesis.beginFault({ kind: 'block', match });
    await Promise.all(CLIENTS.map((id) => story.get(id, { key, read: 'session', within: 1300 })));
    block.end();
  },
});

/** Makes a session read while the client can reach only `server`. Returns whether it succeeded. */
async function readAt(story: KvStory, server: NodeId, client: NodeId, key: string, within: number) {
  const groups = [[client], story.otherServers(server)] as const;
  const cut = story.nemesis.beginFault({ kind: 'halves', groups });
  const { status } = await story.get(client, { key, read: 'session', within });
  cut.end();
  return status === 'ok';
}
