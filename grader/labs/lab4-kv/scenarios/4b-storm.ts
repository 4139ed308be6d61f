import { defineScenario, runRounds, runTraffic, watchAnswers } from '#kit/lab4';

const FAULT_DURATION = 2000;

export default defineScenario({
  steps: ['B4'],
  points: 4,
  title: 'no write is lost or repeated when leaders crash while replying.',
  note: '18-replicated-kv#duplicates-in-the-log',
  shape: 'swarm',
  witnesses: {
    between: 'a leader crashed after it had applied a write, and before its reply arrived',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const servers = story.startServers(dice.pick([3, 5]));
    story.startClients(['c1', 'c2'], 2);
    const waiting = new Map<number, string>();
    story.on('send', ({ id, node, message }) => {
      const { kind, method } = message as { kind?: string; method?: string };
      if (kind === 'rpc-reply' && method === 'ClientRequest') waiting.set(id, node);
    });
    story.on('deliver', ({ id }) => void waiting.delete(id));
    story.on('drop', ({ id }) => void waiting.delete(id));
    let hasCrashedWhileReplying = false;
    story.on('crash', ({ node }) => {
      hasCrashedWhileReplying ||= [...waiting.values()].includes(node);
      story.witness('between', hasCrashedWhileReplying);
    });
    for (let i = 0; i < 8; i++) {
      const node = dice.pick(servers);
      const answers = { kind: 'rpc-reply', method: 'ClientRequest' };
      const when = { node, nth: dice.integer(2, 30), after: dice.between(0, 1) };
      const moment = dice.chance(0.7)
        ? ({ ...when, event: 'send', match: answers } as const)
        : ({ ...when, event: 'durable' } as const);
      nemesis.beginFaultWhen(moment, { kind: 'crash', node }, dice.between(100, 600));
    }
    const gap = dice.between(10, 30);
    const hasAnswers = watchAnswers(story);
    const rounds = {
      length: FAULT_DURATION,
      isDone: () => hasCrashedWhileReplying || hasAnswers(),
    };
    await runRounds(story, rounds, ({ until }) => runTraffic(story, { clerks: 2, gap, until }));
  },
});
