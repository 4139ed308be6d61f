import { defineScenario, useSessionsAlone } from '#kit/lab4';

const CLERKS = 46;

export default defineScenario({
  steps: ['C3'],
  points: 2,
  title: 'when 46 clerks have made calls, a server keeps at most 40 sessions.',
  note: '18-replicated-kv#forget',
  cites: 'Ongaro, dissertation, §6.3',
  shape: 'story',
  witnesses: { all: 'every clerk has called twice' },
  async run(story) {
    await useSessionsAlone(story, { opens: CLERKS });
    story.startServers(3);
    story.startClients(['c1'], CLERKS);
    await story.waitForLeader();
    for (let clerk = 0; clerk < CLERKS; clerk++) await story.put('c1', { clerk });
    // Those that called last come first: their sessions are known, and so they push none out.
    for (let clerk = CLERKS - 1; clerk >= 0; clerk--) await story.put('c1', { clerk });
    story.witness('all');
    await story.settle('c1');
  },
});
