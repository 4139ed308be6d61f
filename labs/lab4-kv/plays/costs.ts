/** Note 17: the cost of a read when nothing fails. */
import type { Millis, TraceEvent } from '#harness';
import { defineExperiment, type Experiment } from '#kit';
import { parseRequest } from '#kit/lab3';
import type { KvStory } from '#kit/lab4';

const READS = 20;

type Cost = { messages: number; saves: number; wait: Millis };

/** Messages to and from `far` of the followers take an extra FAR ms. */
type Cluster = { readonly servers: number; readonly far?: number; readonly atLeader?: boolean };
const FAR: Millis = 45;

/** Counts two messages for each delivery of entries: the request and its acknowledgment. */
function countMessages(event: TraceEvent): number {
  const request = event.type === 'deliver' ? parseRequest(event.message) : undefined;
  return request?.method === 'AppendEntries' && request.args.entries.length > 0 ? 2 : 0;
}

/** Sends sequential reads to the leader, or to a follower, which rejects them. */
async function measureReads(
  story: KvStory,
  { servers, far = 0, atLeader = true }: Cluster,
): Promise<Cost> {
  story.startServers(servers);
  const leader = (await story.waitForLeader()) ?? 'n1';
  const followers = story.otherServers(leader);
  story.nemesis.delay({ to: followers.slice(0, far) }, FAR);
  story.nemesis.delay({ from: followers.slice(0, far) }, FAR);
  story.startClients(['c1']);
  await story.sleep(200);
  const cost: Cost = { messages: 2 * READS, saves: 0, wait: 0 };
  story.on('deliver', (event) => void (cost.messages += countMessages(event)));
  story.on('save', () => void cost.saves++);
  const began = story.now();
  const asked = atLeader ? leader : (followers[0] ?? leader);
  for (let i = 0; i < READS; i++) await story.askGet('c1', asked);
  cost.wait = story.now() - began;
  // Followers that are far away still have entries to save.
  await story.sleep(3 * FAR);
  return cost;
}

const perRead = (sum: number): string => (sum / READS).toFixed(1);

const readCost = defineExperiment<KvStory>({
  id: 'read-cost',
  opening:
    'c1 reads x twenty times in a row, and the reads go through the log. Each message takes 5 ' +
    'ms, and nothing fails. In the first row, c1 asks a follower, which rejects the read ' +
    'immediately. That row shows the cost of a reply that involves no other server.',
  question: 'How many messages does a read need with 3, 5 and 7 servers? How many ms does it take?',
  choices: [
    'The same number of messages, and the same time',
    'More messages, but the same time',
    'More messages, and more time',
  ],
  correct: 'More messages, but the same time',
  answer:
    'Each additional server costs two messages and a disk write, but no time: the leader ' +
    "contacts all followers in parallel and doesn't wait for the slowest.",
  async measure(runStory) {
    const rows: string[][] = [['servers', 'messages', 'saves', 'ms']];
    const measure = (name: string, cluster: Cluster): Promise<void> =>
      runStory(async (story) => {
        const { messages, saves, wait } = await measureReads(story, cluster);
        rows.push([name, perRead(messages), perRead(saves), perRead(wait)]);
      });
    await measure('one, which refuses', { servers: 3, atLeader: false });
    for (const servers of [3, 5, 7]) await measure(String(servers), { servers });
    return rows;
  },
});

const distance = defineExperiment<KvStory>({
  id: 'distance',
  opening:
    'c1 reads x twenty times, through the log of three servers. A message takes 5 ms. If a ' +
    'follower is far away, each message to or from this follower takes 50 ms.',
  question: 'How long does a read take if one of the two followers is far away? And if both are?',
  choices: [
    'In both cases, no longer than before',
    'With one, no longer; with both, much longer',
    'In both cases, much longer',
  ],
  correct: 'With one, no longer; with both, much longer',
  answer:
    'One distant follower costs no time, because the leader and the near one are a majority. If ' +
    'both are far away, each read waits for one of them.',
  async measure(runStory) {
    const rows: string[][] = [['followers far away', 'ms']];
    for (const far of [0, 1, 2])
      await runStory(async (story) => {
        rows.push([String(far), perRead((await measureReads(story, { servers: 3, far })).wait)]);
      });
    return rows;
  },
});

export const costs: readonly Experiment[] = [readCost, distance];
