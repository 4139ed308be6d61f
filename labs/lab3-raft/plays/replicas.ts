/** Note 10: two replicas that don't agree on the order of commands. */
import type { Env, Millis, NodeId } from '#harness';
import type { Play } from '#kit';
import { ONE_WAY_LATENCY, definePlay, startProgram } from './define.ts';

type Write = { readonly balance: 'double' | 'add 10' };

// #region replica
/** Executes commands in the order in which they arrive. */
function replica(env: Env): void {
  let balance = 100;
  env.net.receive((message) => {
    const { balance: how } = message as Write;
    balance = how === 'double' ? balance * 2 : balance + 10;
    env.trace(`${how}: ${balance}`);
  });
}
// #endregion replica

/** Sends the command to both replicas. */
function writer(env: Env, write: Write, after: Millis): void {
  env.spawn('write', async () => {
    await env.sleep(after);
    for (const to of ['n1', 'n2']) env.net.send(to, write);
  });
}

const twoReplicas = definePlay({
  id: 'two-replicas',
  step: 'A1',
  program: 'the program of plays/replicas.ts',
  ignoredRules: ['wire-format'],
  opening:
    'n1 and n2 each store a balance of 100. Client c1 tells both to add 10, and 2 ms ' +
    'later client c2 tells both to double the balance. No messages are lost. n1 is close ' +
    'to c1, and n2 is close to c2.',
  question: 'Both replicas execute both commands. What are their balances?',
  choices: ['210 and 210', '220 and 210', '220 and 220'],
  correct: '220 and 210',
  isDecisive: (event) => event.type === 'say',
  answer:
    '220 and 210. No message was lost, and no server failed. The replicas executed the ' +
    'same commands in a different order, so they have diverged.',
  async run(story) {
    const start = (id: NodeId, what: (env: Env) => void): void =>
      startProgram(story, id, (env) => what(env as unknown as Env));
    start('n1', replica);
    start('n2', replica);
    start('c1', (env) => writer(env, { balance: 'add 10' }, 10));
    start('c2', (env) => writer(env, { balance: 'double' }, 12));
    story.nemesis.delay({ from: 'c1', to: 'n2' }, 2 * ONE_WAY_LATENCY);
    story.nemesis.delay({ from: 'c2', to: 'n1' }, 2 * ONE_WAY_LATENCY);
    await story.sleep(50);
  },
});

export const replicas: readonly Play[] = [twoReplicas];
