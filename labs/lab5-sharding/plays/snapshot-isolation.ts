/** Note 20: a single-server database with snapshot isolation, and three withdrawals. */
import type { Env, NodeApi, NodeId, RpcMessage, TraceEvent } from '#harness';
import type { Play } from '#kit';
import { definePlay, startProgram } from './define.ts';

type Account = 'a' | 'b';
type Balances = { readonly [account in Account]: number };

interface Database {
  /** Returns the start timestamp: the number of commits so far. */
  Begin(nothing: null): number;
  Read(args: { start: number; key: Account }): number;
  /** Each transaction in this play writes a single key. */
  Commit(args: { start: number; key: Account; value: number }): 'committed' | 'aborted';
}

const OPENING_BALANCES: Balances = { a: 50, b: 50 };
const AMOUNT = 80;
/** The account from which each client withdraws. */
const WITHDRAWALS: Record<NodeId, Account> = { c1: 'a', c2: 'b', c3: 'a' };

function runDatabase(env: Env<Database>): NodeApi {
  /** Every committed write, oldest first. A write's commit timestamp is its index plus 1. */
  const versions: { key: Account; value: number }[] = [];
  const readAt = (timestamp: number, key: Account): number =>
    versions.slice(0, timestamp).findLast((version) => version.key === key)?.value ??
    OPENING_BALANCES[key];

  env.rpc.handle('Begin', () => versions.length);
  env.rpc.handle('Read', ({ start, key }) => readAt(start, key));
  env.rpc.handle('Commit', ({ start, key, value }) => {
    // First committer wins.
    if (versions.slice(start).some((version) => version.key === key)) return 'aborted';
    const now = versions.push({ key, value });
    env.trace(`a=${readAt(now, 'a')} b=${readAt(now, 'b')}`);
    return 'committed';
  });
  return {
    // The note's figure shows this on the database's card.
    showState: () => ({
      'at timestamp 0': `a=${readAt(0, 'a')} b=${readAt(0, 'b')}`,
      ...Object.fromEntries(
        versions.map(({ key, value }, i) => [`at timestamp ${i + 1}`, `${key}=${value}`]),
      ),
    }),
  };
}

/** Withdraws from one account, provided that the two accounts together cover the amount. */
async function withdraw(env: Env<Database>, key: Account): Promise<void> {
  const start = await env.rpc.call('db', 'Begin', null);
  if (start === undefined) return;
  const a = await env.rpc.call('db', 'Read', { start, key: 'a' });
  const b = await env.rpc.call('db', 'Read', { start, key: 'b' });
  if (a === undefined || b === undefined) return;
  env.trace(`read a=${a} b=${b}`);
  if (a + b < AMOUNT) return env.trace('declined');
  const value = { a, b }[key] - AMOUNT;
  await env.rpc.call('db', 'Commit', { start, key, value });
}

const isAboutCommit = (event: TraceEvent): boolean =>
  'message' in event && (event.message as RpcMessage).method === 'Commit';

const writeSkew = definePlay({
  id: 'write-skew',
  step: 'D1',
  program: 'the program of plays/snapshot-isolation.ts',
  opening:
    'Accounts a and b hold 50 each, and their sum must never be negative. Three transactions ' +
    'check the sum and withdraw 80: c1 from a, c2 from b, and c3 from a. The database provides ' +
    'snapshot isolation.',
  question: 'The clients ask to commit in the order c1, c2, c3. Which transactions commit?',
  choices: ['Only c1', 'c1 and c2', 'All three'],
  correct: 'c1 and c2',
  isDecisive: (event) => event.type === 'deliver' && isAboutCommit(event),
  focus: { hide: ['send'], keep: [isAboutCommit] },
  answer:
    'c1 and c2. c3 is aborted, because c1 has committed a write to a since c3 began. But no ' +
    'other transaction wrote b, so c2 commits, and the sum is -60. This is write skew.',
  async run(story) {
    startProgram(story, 'db', runDatabase);
    for (const [client, key] of Object.entries(WITHDRAWALS)) {
      startProgram(story, client, (env: Env<Database>) =>
        env.spawn('withdraw', () => withdraw(env, key)),
      );
      await story.sleep(1);
    }
    await story.sleep(200);
  },
});

export const snapshotIsolation: readonly Play[] = [writeSkew];
