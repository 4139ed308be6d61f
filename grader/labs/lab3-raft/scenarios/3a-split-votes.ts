import { defineScenario } from '#kit/lab3';

/** With constant latency, only randomized timeouts can break a tie between candidates. */
const LATENCY = { kind: 'constant', value: 8 } as const;

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'servers elect a leader even if their timers start together.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2, §9.3',
  shape: 'story',
  network: { latency: LATENCY, loss: 0, duplication: 0 },
  extraRules: ['sends-heartbeats'],
  witnesses: {
    first: 'servers that started at the same instant elected a leader',
    second: 'servers that received the last heartbeat at the same instant elected a new leader',
  },
  async run(story) {
    const { nemesis, dice } = story;
    // Long enough for six failed elections with the longest allowed timeout.
    const within = 8000;
    story.startServers(dice.pick([3, 5]));
    story.world.declareCalm();
    const leader = await story.waitForLeader({ within });
    story.witness('first', leader !== undefined);
    await story.sleep(dice.between(0, 200));
    if (leader === undefined) return;
    nemesis.isolate(leader);
    story.world.declareCalm();
    const above = story.leaderTerm();
    const next = await story.waitForLeader({ above, among: story.otherServers(leader), within });
    story.witness('second', next !== undefined);
  },
});
