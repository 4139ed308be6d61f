import { describe, expect, test } from 'vitest';
import { decisionKey } from '../../../../../labs/lab5-sharding/types.ts';
import { cas, get, HandWrittenShardRun, ok, UNKNOWN } from '../hand-written-run.ts';

const writeBoth = [cas(null, 'v1.', 'a'), cas(null, 'v2.', 'b')];
const readBoth = [get('a'), get('b')];

const startRun = (): HandWrittenShardRun => new HandWrittenShardRun({ transactions: true });

/** Starts a run in which c1 has successfully written both keys. */
function startWritten(): HandWrittenShardRun {
  const run = startRun();
  return run.answer(run.transact('c1', ...writeBoth), null, null);
}

describe('strict serializability', () => {
  test("a reader that sees one of a transaction's writes must see them all", () => {
    const find = (...answers: readonly [string, string | null]): HandWrittenShardRun => {
      const run = startRun();
      // This transaction never returns, so only other clients' reads reveal its outcome.
      run.transact('c1', ...writeBoth);
      return run.answer(run.transact('c2', ...readBoth), ...answers);
    };
    expect(find('v1.', 'v2.').brokenRules).toEqual([]);
    const half = find('v1.', null);
    expect(half.brokenRules).toEqual(['tx/all-or-nothing']);
    expect(half.violations[0]?.text).toBe(
      'c2 found b = nothing, which c1 replaced. c2 found a = v1, which c1 wrote.',
    );
  });

  test('later reads must see a confirmed write, but concurrent reads need not', () => {
    const late = startWritten();
    late.answer(late.transact('c2', ...readBoth), null, null);
    expect(late.brokenRules).toEqual(['tx/fresh-answers']);
    const early = startRun();
    const read = early.transact('c2', ...readBoth);
    early.answer(early.transact('c1', ...writeBoth), null, null).answer(read, null, null);
    expect(early.brokenRules).toEqual([]);
  });

  test('a read that overlaps two writes is torn, but not stale', () => {
    const run = startRun();
    const read = run.transact('c1', ...readBoth);
    run.answer(run.transact('c2', cas(null, 'v1.', 'a')), null);
    run.answer(run.transact('c2', cas(null, 'v2.', 'b')), null);
    expect(run.answer(read, null, 'v2.').brokenRules).toEqual(['tx/all-or-nothing']);
  });

  test('two reads that see half of a pending transaction are not stale', () => {
    const run = startRun();
    run.transact('c1', ...writeBoth);
    run.answer(run.transact('c2', get('a')), 'v1.');
    run.answer(run.transact('c2', get('b')), null);
    expect(run.brokenRules).toEqual(['tx/all-or-nothing']);
  });

  test('a call is a transaction with one operation', () => {
    const run = startWritten();
    const call = run.call('c2', get('a'));
    run.exchange(run.request('c2', 'g1', get('a'), 'x 1'), ok(null)).end(call, ok(null));
    expect(run.brokenRules).toEqual(['tx/fresh-answers']);
  });

  test('reports two writes that replaced the same value', () => {
    const run = startWritten();
    run.answer(run.transact('c2', cas(null, 'v3.', 'a')), null);
    expect(run.brokenRules).toEqual(['tx/no-lost-update']);
    expect(run.violations[0]?.text).toContain('both found key a unset and wrote to it');
  });

  test('a transaction whose cas has failed writes nothing', () => {
    const run = startWritten();
    run.answer(run.transact('c1', cas(null, 'v3.', 'a'), cas('v2.', 'v4.', 'b')), 'v1.', 'v2.');
    const read = run.transact('c2', ...readBoth);
    expect(run.brokenRules).toEqual([]);
    expect(run.answer(read, 'v1.', 'v4.').brokenRules).toEqual(['tx/aborted-writes-nothing']);
  });

  test('a value that nobody has written is reported', () => {
    const run = startWritten();
    run.answer(run.transact('c2', ...readBoth), 'v1.', 'v9.');
    expect(run.brokenRules).toEqual(['tx/nothing-invented']);
  });

  test('reports an overwritten value that reappears', () => {
    const run = startWritten();
    run.answer(run.transact('c1', cas('v1.', 'v3.', 'a')), 'v1.');
    run.answer(run.transact('c2', ...readBoth), 'v3.', 'v2.');
    expect(run.brokenRules).toEqual([]);
    run.answer(run.transact('c2', ...readBoth), 'v1.', 'v2.');
    expect(run.brokenRules).toEqual(['tx/keeps-writes']);
  });
});

describe('tx/decided-before-told', () => {
  const tell = (decision: 'commit' | 'abort' | undefined, commit: boolean): readonly string[] => {
    const run = startRun();
    const key = decisionKey('c1#1');
    if (decision) run.apply({ operation: cas(null, decision, key) }, ['s1']);
    run.send('c1', 'g1', 'DecideTransaction', { id: 'c1#1', shard: 0, commit });
    return run.brokenRules;
  };

  test('a group is told to commit only when the directory says so', () => {
    expect(tell('commit', true)).toEqual([]);
    expect(tell(undefined, true)).toEqual(['tx/decided-before-told']);
    expect(tell('abort', true)).toEqual(['tx/decided-before-told']);
  });

  test('a client may abort without a decision, but not after a decision to commit', () => {
    expect(tell(undefined, false)).toEqual([]);
    expect(tell('commit', false)).toEqual(['tx/decided-before-told']);
  });

  test('the directory ignores a request with an outdated sequence number', () => {
    const run = startRun();
    const decide = (decision: string, sequenceNum: number): unknown => {
      const operation = cas(null, decision, decisionKey('c1#1'));
      return run.apply({ operation, session: { clientId: 'c1', sequenceNum } }, ['s1']);
    };
    run.apply({ operation: get('a'), session: { clientId: 'c1', sequenceNum: 2 } }, ['s1']);
    decide('commit', 1);
    decide('abort', 3);
    run.send('c1', 'g1', 'DecideTransaction', { id: 'c1#1', shard: 0, commit: false });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('transaction deadlines', () => {
  test('a transaction may return unknown only at its deadline', () => {
    const early = startRun();
    early.end(early.transact('c1', ...readBoth), UNKNOWN);
    expect(early.brokenRules).toEqual(['tx/honest-outcome']);
    const late = startRun();
    const read = late.transact('c1', ...readBoth);
    expect(late.wait(10_000).end(read, UNKNOWN).brokenRules).toEqual([]);
  });

  test('two clients that wait for each other are both in the proof', () => {
    const run = startRun().installFirst();
    run.transact('c1', ...readBoth);
    const requests = ['c1', 'c2'].map((client) => {
      const args = { id: `${client}#1`, shard: 0, operations: [] };
      return run.deliver(run.send(client, 'g1', 'PrepareTransaction', args));
    });
    for (const [i, request] of requests.entries())
      run.answerStep(request, { status: 'locked', by: i === 0 ? 'c2#1' : 'c1#1' });
    const [late] = run.at(6100).violations;
    expect(late?.proof.map(({ node, text }) => `${node} ${text}`)).toEqual([
      'c1 starts get a, get b',
      'c2 learns from g1 that c1#1 has locked a key',
      'c1 learns from g1 that c2#1 has locked a key',
      'c1 the call is still pending',
    ]);
  });

  test("a restarted client is not shown as the holder of its earlier transaction's lock", () => {
    const run = startRun().installFirst();
    const prepare = (client: string, id: string, by: string): void => {
      const request = run.send(client, 'g1', 'PrepareTransaction', {
        id,
        shard: 0,
        operations: [],
      });
      run.answerStep(run.deliver(request), { status: 'locked', by });
    };
    run.transact('c1', ...readBoth);
    prepare('c1', 'c1#1', 'c2#1');
    prepare('c2', 'c2#1', 'c1#1');
    run.crash('c2').start('c2').at(7000);
    expect(run.violations[0]?.proof.map(({ node }) => node)).toEqual(['c1', 'c1', 'c1']);
  });

  test("a late transaction's report counts the attempts that other clients have aborted", () => {
    const abort = (...aborters: readonly string[]): HandWrittenShardRun => {
      const run = startRun().installFirst();
      run.transact('c1', ...readBoth);
      for (const [i, client] of aborters.entries()) {
        const id = `c1#${i}`;
        const operation = cas(null, 'abort', decisionKey(id));
        run.send('c1', 'g1', 'PrepareTransaction', { id, shard: 0, operations: [] });
        run.send(client, 's1', 'ClientRequest', { operation });
        run.apply({ operation }, ['s1']);
      }
      return run.at(6100);
    };
    const livelock = abort('c2', 'c1', 'c2', 'c2');
    expect(livelock.brokenRules).toEqual(['tx/no-livelock', 'transactions-succeed']);
    expect(livelock.violations[0]?.text).toContain("Other clients aborted 3 of c1's attempts");
    expect(abort('c2', 'c1', 'c1').brokenRules).toEqual(['transactions-succeed']);
  });

  test('a transaction must end by its deadline, and within 6 seconds if nothing fails', () => {
    const run = startRun().installFirst();
    run.transact('c1', ...readBoth);
    expect(run.at(5900).brokenRules).toEqual([]);
    expect(run.at(6100).brokenRules).toEqual(['transactions-succeed']);
    expect(run.at(10_500).brokenRules).toEqual(['tx/ends-by-deadline', 'transactions-succeed']);
  });
});
