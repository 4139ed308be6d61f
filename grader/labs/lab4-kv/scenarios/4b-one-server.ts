import { defineScenario } from '#kit/lab4';

export default defineScenario({
  steps: ['B1'],
  points: 0,
  title: 'a clerk that knows only one server asks it again, as it must in Lab 5.',
  note: '18-replicated-kv#retries',
  shape: 'story',
  seeds: 2,
  finalCheck: { skip: 'its only clerk could not follow a new leader' },
  witnesses: { answered: 'a call was answered after its first request was lost' },
  async run(story) {
    story.startServers(3);
    await story.waitForLeader();
    story.startClientOf('c1', story.leader() ?? 'n1');
    const mute = story.nemesis.isolate('c1');
    const call = story.get('c1');
    await story.sleep(1500);
    mute.end();
    story.witness('answered', (await call).status === 'ok');
  },
});
