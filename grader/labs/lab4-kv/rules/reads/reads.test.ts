import type { NodeId, Plain } from '#harness';
import { describe, expect, test } from 'vitest';
import { get, RunWithLeader, ok, put, REFUSED, UNKNOWN } from '../hand-written-run.ts';

/** n1 has led term 1 for a while, and has committed an entry in it. */
class ReadRun extends RunWithLeader {
  #lastProposed = 0;

  constructor() {
    super();
    this.propose(null).apply(null).wait(10);
  }

  propose(command: Plain, leader: NodeId = 'n1'): this {
    const index = ++this.#lastProposed;
    return this.probe(leader, 'proposed', { command, n: index, where: { index, term: 1 } });
  }

  /** Emits a read that n1 answers only after committing `command`. */
  readWithEntry(command: Plain): this {
    const arrived = this.deliver(this.request('c1', 'n1', get()));
    this.propose(command).apply(command).reply(arrived, ok(null));
    return this;
  }

  read(): this {
    return this.exchange(this.request('c1', 'n1', get()), ok(null));
  }
}

describe('reads-write-nothing', () => {
  test.each([
    ['the read itself', { operation: get() }],
    ['an empty command', null],
  ])('reports a leader that logs %s for every read', (_what, command) => {
    const run = new ReadRun().readWithEntry(command).readWithEntry(command);
    expect(run.brokenRules).toEqual([]);
    run.readWithEntry(command);
    expect(run.brokenRules).toEqual(['reads-write-nothing']);
    expect(run.violations[0]).toMatchObject({ node: 'n1' });
    expect(run.violations[0]?.text).toContain('3 such entries for 3 reads');
  });

  test('a program may occasionally propose an entry while reads are pending', () => {
    const run = new ReadRun();
    for (let i = 0; i < 10; i++) run.read().readWithEntry(null);
    expect(run.brokenRules).toEqual([]);
  });

  test('entries for writes and registrations do not count', () => {
    const run = new ReadRun();
    for (let i = 0; i < 5; i++) {
      const write = run.deliver(run.request('c2', 'n1', put(`v${i}.`)));
      run.readWithEntry(null).reply(write, UNKNOWN);
      const name = run.deliver(run.send('c2', 'n1', 'RegisterClient', {}));
      run.readWithEntry(null).reply(name, { status: 'ok', clientId: `a${i}` });
      run.deliver(run.request('c1', 'n1', get()));
      run.propose({ operation: put(`w${i}.`) });
    }
    expect(run.brokenRules).toEqual([]);
  });

  test('a new leader may put reads into the log, until one of its entries is committed', () => {
    const run = new RunWithLeader();
    for (let i = 1; i <= 5; i++) {
      run.deliver(run.request('c1', 'n1', get()));
      const where = { index: i, term: 1 };
      run.probe('n1', 'proposed', { command: { operation: get() }, n: i, where });
    }
    expect(run.brokenRules).toEqual([]);
  });

  test('a leader may log a read if a fault occurred while it was pending', () => {
    const run = new ReadRun();
    for (let i = 0; i < 5; i++) {
      run.deliver(run.request('c1', 'n1', get()));
      run.crash('n3').wait(10).start('n3').heartbeat('n1', 1).wait(10);
      run.propose({ operation: get() });
    }
    expect(run.brokenRules).toEqual([]);
  });
});

describe('every-server-reads', () => {
  test.each([UNKNOWN, REFUSED])('reports a follower that replies $status to a read', (reply) => {
    const run = new RunWithLeader().wait(500);
    run.end(run.ask('c1', 'n2', get()), reply);
    expect(run.brokenRules).toEqual(['every-server-reads']);
    expect(run.violations[0]).toMatchObject({ node: 'n2' });
    expect(run.violations[0]?.text).toContain('n1 has led term 1 on a calm network since 300 ms');
  });

  test("a leader that replies unknown violates step D1's rule instead", () => {
    const run = new RunWithLeader().wait(500);
    run.end(run.ask('c1', 'n1', get()), UNKNOWN);
    expect(run.brokenRules).toEqual(['leader-reads']);
  });

  test('a follower may reject a write, or fail a read while the leader is new', () => {
    const run = new RunWithLeader();
    run.end(run.ask('c1', 'n2', get()), UNKNOWN).wait(500);
    run.end(run.ask('c1', 'n2', put('v1.')), REFUSED);
    expect(run.brokenRules).toEqual([]);
  });

  test('a read may fail without a leader, or shortly after a fault', () => {
    const run = new RunWithLeader().wait(500).crash('n1').wait(10);
    run.end(run.ask('c1', 'n2', get()), UNKNOWN);
    run.start('n1').heartbeat('n2', 2).wait(400);
    run.end(run.ask('c1', 'n2', get()), UNKNOWN);
    expect(run.brokenRules).toEqual([]);
  });
});
