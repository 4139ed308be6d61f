import { parseRequest, isFromLeader, defineScenario } from '#kit/lab3';

const CASES = {
  unaware: { seeds: [1], every: 2, name: 'the paused leader sends before it receives' },
};

export default defineScenario({
  steps: ['A3'],
  points: 1,
  title: 'a leader that missed an election becomes a follower.',
  note: '11-raft-elections#stepping-down',
  cites: 'Raft §5.1',
  shape: 'story',
  cases: CASES,
  witnesses: {
    wakes: 'a leader that was paused during an election resumed and sent a message',
    returns: 'a leader that was partitioned during an election was reconnected and sent a message',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.startServers(dice.pick([3, 3, 5]));
    const ways = ['pause', 'isolate'] as const;
    for (const way of dice.shuffled(ways)) {
      const old = await story.waitForLeader();
      if (old === undefined) break;
      const above = story.leaderTerm();
      story.note(`${old} leads, and ${way === 'pause' ? 'is paused' : 'is partitioned away'}.`);
      const gone = way === 'pause' ? nemesis.pause(old) : nemesis.isolate(old);
      // Hold back messages to the old leader. Otherwise, if it sends heartbeats from a periodic
      // tick, it would learn the new term before sending a stale one.
      const isUnaware = way === 'pause' && story.isCase(CASES.unaware);
      const news = isUnaware ? nemesis.hold({ to: old }) : undefined;
      await story.waitForLeader({ above, among: story.otherServers(old), within: 3000 });
      let stale = false;
      story.on('deliver', ({ from, message }) => {
        const term = parseRequest(message)?.args.term ?? 0;
        // A leader that hears from nobody may step down by itself and never send a stale request.
        // In those runs, accept any message from it.
        const leads = isFromLeader(message) && term < story.highestTerm();
        stale ||= from === old && (leads || way === 'isolate' || isUnaware);
      });
      await story.sleep(dice.between(0, 200));
      gone.end();
      if (news) {
        await story.until(() => stale, 200);
        news.lift();
        news.release();
      }
      await story.sleep(200);
      story.witness(way === 'pause' ? 'wakes' : 'returns', stale);
    }
  },
});
