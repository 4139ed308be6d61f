import { expect } from 'vitest';
import { defineScenario } from '#kit/lab4';

export default defineScenario({
  title: 'a write survives the crash of a server.',
  steps: ['B4'],
  points: 5,
  async run(story) {
    story.startServers(3);
    story.startClients(['c1']);
    await story.put('c1', { key: 'x' }, 'tea');
    story.crash(story.leader() ?? 'n1');
    expect(await story.get('c1', { key: 'x' })).toEqual({ status: 'ok', answer: 'tea' });
  },
});
