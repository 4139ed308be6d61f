import { defineScenario, pickOperation } from '#kit/lab4';

export default defineScenario({
  steps: ['A2'],
  points: 3,
  title: 'a leader never acknowledges a write without a majority.',
  note: '18-replicated-kv#wait-for-the-log',
  shape: 'story',
  witnesses: { meanwhile: 'a write was requested while three of five servers were down' },
  async run(story) {
    story.allowSlowReplies();
    story.startServers(5);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    const first = story.nextValue();
    await story.ask('c1', 'n1', { op: 'put', key: 'x', value: first });
    story.crash('n3', 'n4', 'n5');
    story.witness('meanwhile');
    const waiting = story.ask('c1', 'n1', pickOperation(story, first), 400);
    await Promise.all([waiting, story.askGet('c2', 'n1', 400)]);
    // If n1 acknowledged the write without a majority, this crash may lose it.
    story.crash('n1');
    story.restart('n3', 'n4', 'n5');
    const next = await story.waitForLeader({ among: ['n2', 'n3', 'n4', 'n5'] });
    if (next === undefined) return;
    await story.askAppend('c2', next);
    await story.askGet('c1', next);
  },
});
