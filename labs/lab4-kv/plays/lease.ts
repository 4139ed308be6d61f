/** Note 18: a leader that trusts its clock. These two servers have no log, and no elections. */
import type { Env, Millis, NodeApi, NodeId } from '#harness';
import type { Play } from '#kit';
import type { KvStory } from '#kit/lab4';
import type { KvProtocol, Value } from '../types.ts';
import { definePlay, isRequestReceived } from './define.ts';

/** The lease duration in ms. No other server may lead during the lease. */
const LEASE: Millis = 100;

// #region lease
/** Answers from its local copy during a lease that it times with its own clock. */
function leaseServer(env: Env<KvProtocol>, copy: Value, begins: Millis, ends: Millis): NodeApi {
  let x = copy;
  env.rpc.handle('ClientRequest', ({ operation }) => {
    if (env.now() < begins || env.now() >= ends) return { status: 'not-leader' };
    const answer = x;
    if (operation.op === 'put') x = operation.value;
    return { status: 'ok', answer };
  });
  const period = ends === Infinity ? `from ${begins} ms on` : `from ${begins} to ${ends} ms`;
  return {
    // The note's figure shows this on the server's card.
    showState: () => ({
      data: `x = ${x?.replace(/\.$/, '') ?? 'nothing'}`,
      lease: period,
      'own clock, when last active': `${env.now()} ms`,
    }),
  };
}
// #endregion lease

const lease = definePlay({
  id: 'lease',
  step: 'A2',
  program: 'the program of plays/lease.ts',
  // There is no log to commit anything to.
  ignoredRules: ['answers-after-commit', 'no-lost-update'],
  opening:
    'n1 has a lease: for 100 ms, no other server may lead. So n1 answers from its own copy, ' +
    'without asking n2. n2 has the same copy, waits until the lease is over, and then leads. ' +
    'Each server uses its own clock, and the clock of n1 runs at half speed.',
  question:
    'c2 has asked n2 to put v2, and n2 has done it. Now c1 asks n1 what x holds. What will n1 ' +
    'answer?',
  choices: ['v1', 'v2', '"unknown"'],
  correct: 'v1',
  isDecisive: isRequestReceived(({ op }) => op === 'get'),
  answer:
    'n1 answers "found v1", although c2 has overwritten v1. On n1\'s clock, the lease has about ' +
    '40 ms left. A lease lets a server answer reads without contacting other servers, but it is ' +
    'safe only if clock drift has a known bound and the servers allow for it.',
  async run(story) {
    startServer(story, 'n1', (env) => leaseServer(env, null, 0, LEASE));
    // This server has received the write that n1 will execute.
    startServer(story, 'n2', (env) => leaseServer(env, 'v1.', LEASE, Infinity));
    story.nemesis.beginFault({ kind: 'skew', node: 'n1', rate: 0.5 });
    story.startClients(['c1', 'c2']);
    await story.askPut('c1', 'n1');
    await story.sleep(LEASE);
    await story.askPut('c2', 'n2');
    await story.askGet('c1', 'n1');
  },
});

function startServer(story: KvStory, id: NodeId, serve: (env: Env<KvProtocol>) => NodeApi): void {
  story.world.addNode(id, (env) => serve(env as unknown as Env<KvProtocol>));
  story.world.startNode(id);
}

export const leases: readonly Play[] = [lease];
