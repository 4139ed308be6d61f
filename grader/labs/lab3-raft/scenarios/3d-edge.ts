import type { NodeId } from '#harness';
import {
  reachAgreement,
  matchEntries,
  matchRequests,
  defineScenario,
  snapshotIndexOnDisk,
} from '#kit/lab3';

const HEARTBEATS = matchRequests('AppendEntries', {
  times: 2,
  where: ({ entries }) => entries.length === 0,
});

export default defineScenario({
  steps: ['D1'],
  points: 1,
  title: 'a server that has trimmed its log can still check prevLogIndex and request votes.',
  note: '15-raft-snapshots#compaction',
  cites: 'Raft §7, Figure 12 (lastIncludedIndex, lastIncludedTerm)',
  shape: 'story',
  witnesses: {
    edge: 'an AppendEntries started right after the snapshots of both its sender and its receiver',
    vote: 'a server whose entire log was covered by its snapshot requested votes',
    overlap: 'a duplicate AppendEntries arrived whose prevLogIndex was inside a snapshot',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    story.on('deliver', ({ node, message, from }) => {
      const { method, args } = message as { method: string; args: { prevLogIndex?: number } };
      const prev = method === 'AppendEntries' ? args?.prevLogIndex : undefined;
      if (prev === undefined || prev === 0) return;
      const [of, at] = [snapshotIndexOnDisk(story, from), snapshotIndexOnDisk(story, node)];
      story.witness('edge', prev === of && prev === at);
      story.witness('overlap', prev < at);
    });
    const ids = story.startServers(3);
    const trim = async (servers: readonly NodeId[]): Promise<void> => {
      await story.sleep(120);
      for (const id of dice.shuffled(servers)) await story.takeSnapshot(id);
    };
    for (let round = 1; round <= 3; round++) {
      const copies = [nemesis.holdCopy(matchEntries({ times: 3 })), nemesis.holdCopy(HEARTBEATS)];
      for (let n = dice.integer(5, 7); n > 0; n--) await reachAgreement(story);

      story.note('All servers snapshot their entire logs, and then receive more commands.');
      await trim(ids);
      await reachAgreement(story);
      for (const copy of copies) copy.release();
      await story.sleep(20);

      story.note('The followers take snapshots, and a different server has to become leader.');
      const leader = (await story.waitForLeader()) ?? 'n1';
      const others = story.otherServers(leader);
      await trim(others);
      const end = Math.min(...others.map((id) => snapshotIndexOnDisk(story, id)));
      story.on('send', ({ node, message }) => {
        const { method, args } = message as { method: string; args: { lastLogIndex?: number } };
        const all =
          method === 'RequestVote' && args?.lastLogIndex === snapshotIndexOnDisk(story, node);
        story.witness('vote', all && end > 0);
      });
      const gone = nemesis.isolate(leader);
      await story.waitForLeader({ among: story.otherServers(leader), above: story.leaderTerm() });
      gone.end();
      world.declareCalm();

      story.note('The previous leader takes a snapshot in a term without any proposals.');
      await trim([leader]);
      await reachAgreement(story);
    }
  },
});
