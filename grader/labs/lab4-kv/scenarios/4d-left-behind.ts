import type { NodeId } from '#harness';
import { matchRequests, snapshotIndexOnDisk } from '#kit/lab3';
import { defineScenario, writeUntilSnapshot, type KvStory } from '#kit/lab4';
import { drawDuration } from '#kit/wide';

const CASES = {
  manyReads: { seeds: [2], every: 10, name: 'the follower first answers twenty reads' },
};

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: "a follower's reads are never stale and write nothing, however far behind it is.",
  note: '18-replicated-kv#follower-reads',
  cites: 'Ongaro, dissertation, §6.4',
  shape: 'story',
  extraRules: ['reads-write-nothing'],
  cases: CASES,
  witnesses: { behind: 'a follower received a read while no entries reached it' },
  async run(story) {
    const { dice } = story;
    story.allowSlowReplies();
    const servers = story.startReadIndexServers(3);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    await story.askPut('c1', 'n1');
    if (story.isCase(CASES.manyReads)) for (let i = 0; i < 20; i++) await story.askGet('c2', 'n3');
    await readWhileCatchingUp(story);
    await readWhileBehind(story, drawDuration(dice, 300, 20_000), () =>
      story.ask('c1', 'n1', { op: 'put', key: 'x', value: dice.pick(['', null, 'new']) }),
    );
    if (!(await story.makeLeader('n1'))) return;
    // Only a snapshot can bring n3 up to date, and no entry follows it.
    await readWhileBehind(story, dice.between(10, 60), () =>
      writeUntilSnapshot(story, ['n1'], async () => {
        await story.askPut('c1', 'n1');
        // Wait briefly, since a server may not save its snapshot right after applying the entry.
        await story.until(() => snapshotIndexOnDisk(story, 'n1') >= story.lastApplied('n1'), 2);
      }),
    );
    await story.healCluster();
    await story.sleep(300);
    for (const server of servers) await story.askGet('c1', server);
  },
});

/** Reads from n3 as it catches up entry by entry. Its clock is slowed to prevent an election. */
async function readWhileCatchingUp(story: KvStory): Promise<void> {
  const slow = story.nemesis.beginFault({ kind: 'skew', node: 'n3', rate: 0.1 });
  const late = story.nemesis.hold(matchRequests('AppendEntries', { to: 'n3' }));
  for (let i = 0; i < 3; i++) await story.askPut('c1', 'n1').then(() => story.sleep(120));
  const read = story.askGet('c2', 'n3', 4000);
  await story.waitForRequests(30);
  late.lift();
  late.release();
  slow.end();
  await read;
}

/** Reads from n3 while it can't receive entries or snapshots, but can still get a read index. */
async function readWhileBehind(story: KvStory, lag: number, write: () => Promise<unknown>) {
  const behind: NodeId = 'n3';
  const cuts = [
    matchRequests('AppendEntries', { to: behind }),
    matchRequests('InstallSnapshot', { to: behind }),
    matchRequests('RequestVote', { from: behind }),
  ].map((match) => story.nemesis.beginFault({ kind: 'block', match }));
  await write();
  story.witness('behind', story.lastApplied(behind) < story.lastApplied('n1'));
  const reads = [story.askGet('c2', behind, lag + 4000), story.askGet('c2', behind, lag + 4000)];
  await story.waitForRequests(lag);
  for (const cut of cuts) cut.end();
  await Promise.all(reads);
}
