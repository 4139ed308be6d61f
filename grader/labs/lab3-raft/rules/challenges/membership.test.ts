import { describe, expect, test } from 'vitest';
import type { NodeId } from '#harness';
import type { Entry } from '../../../../../labs/lab3-raft/types.ts';
import {
  createEntry,
  createLog,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

const [n1, n2, n3, n4, n5] = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;
const ALL = [n1, n2, n3, n4, n5];

/** Creates a configuration command. */
const of = (...servers: readonly NodeId[]) => ({ servers });

/** Returns a run in which n1 leads term 1, n1 and n2 have saved `x`, and n1 has applied it. */
function led(members: readonly NodeId[] = [n1, n2, n3]): {
  run: HandWrittenRaftRun;
  log: readonly Entry[];
} {
  const run = new HandWrittenRaftRun({}, ALL, members).elect(
    n1,
    1,
    members.length > 3 ? [n2, n3] : [n2],
  );
  const log = run.proposeAndSave(n1, 1, [], 'x');
  run.replicate(n1, n2, 1, log);
  if (members.length > 3) run.replicate(n1, n3, 1, log);
  return { run: run.apply(n1, 1, 'x'), log };
}

/** n1 appends `command`, and the servers in `by` acknowledge it. */
function taken(command: Entry['command'], by: readonly NodeId[], { run, log } = led()) {
  const longer = run.proposeAndSave(n1, 1, log, command);
  for (const id of by) run.replicate(n1, id, 1, longer, id === n2 ? log.length : 0);
  return { run, log: longer };
}

describe('counts-by-newest', () => {
  test('two servers are no longer a majority once a fourth is added to the log', () => {
    const { run } = taken(of(n1, n2, n3, n4), [n2]);
    run.apply(n1, 2, of(n1, n2, n3, n4));
    expect(run.brokenMembershipRules).toEqual(['counts-by-newest']);
    expect(run.violations[0]?.text).toBe(
      'n1 leads term 1 and treats entry 2 as committed, knowing only of copies on n1 and n2. The ' +
        "newest configuration in n1's log is n1, n2, n3, n4 (entry 2), so it needs 3 of those " +
        'servers.',
    );
  });

  test('also checks the leaderCommit that a leader sends', () => {
    const { run } = taken(of(n1, n2, n3, n4), [n2]);
    run.append(n1, n2, 1, [2, 1], [], 2);
    expect(run.brokenMembershipRules).toEqual(['counts-by-newest']);
  });

  test('three of four servers are a majority, and the new member counts', () => {
    const { run } = taken(of(n1, n2, n3, n4), [n2, n4]);
    run.apply(n1, 2, of(n1, n2, n3, n4)).append(n1, n2, 1, [2, 1], [], 2);
    expect(run.brokenMembershipRules).toEqual([]);
  });

  test("doesn't count acknowledgments from nonmembers", () => {
    const { run } = taken('y', [n4, n5]);
    run.apply(n1, 2, 'y');
    expect(run.brokenMembershipRules).toEqual(['counts-by-newest']);
  });

  test('an entry committed under the previous configuration may be applied later', () => {
    const before = taken('y', [n2]);
    const { run, log } = taken(of(n1, n2, n3, n4), [], before);
    run.apply(n1, 2, 'y').append(n1, n2, 1, [2, 1], log.slice(2), 2);
    expect(run.brokenMembershipRules).toEqual([]);
  });

  test('a change may commit an entry before it is saved, and before its call returns', () => {
    const { run } = taken('y', [n2], led([n1, n2, n3, n4]));
    const call = { node: n1, life: 1, call: 1000, method: 'changeServers' };
    run.emit({ type: 'invoke', ...call, args: [[n1, n2, n3]] }).apply(n1, 2, 'y');
    expect(run.brokenMembershipRules).toEqual([]);
    run.emit({ type: 'return', ...call, value: null }).append(n1, n2, 1, [2, 1], [], 2);
    expect(run.brokenMembershipRules).toEqual(['counts-by-newest']);
  });

  test('a leader that has removed itself needs the two others', () => {
    const { run } = taken(of(n2, n3), [n2]);
    run.apply(n1, 2, of(n2, n3));
    expect(run.brokenMembershipRules).toEqual(['counts-by-newest']);
    const right = taken(of(n2, n3), [n2, n3]);
    right.run.apply(n1, 2, of(n2, n3));
    expect(right.run.brokenMembershipRules).toEqual([]);
  });

  test('counts votes using the newest configuration, even if it is uncommitted', () => {
    const { run } = taken(of(n1, n2, n3, n4), []);
    run.elect(n1, 2, [n2], [2, 1]);
    expect(run.brokenMembershipRules).toEqual(['counts-by-newest']);
    expect(
      taken(of(n1, n2, n3, n4), []).run.elect(n1, 2, [n2, n4], [2, 1]).brokenMembershipRules,
    ).toEqual([]);
  });

  test('a configuration that was truncated from the log no longer applies', () => {
    const back = (voters: readonly NodeId[]) => {
      const { run } = taken(of(n1, n2, n3), [], led([n1, n2, n3, n4]));
      const other = [createEntry(1, 'x'), createEntry(2, 'y')];
      run.elect(n2, 2, [n3, n4], [1, 1]);
      const came = run.deliver(run.append(n2, n1, 2, [1, 1], other.slice(1)));
      run.save(n1, { currentTerm: 2, votedFor: null, log: createLog(other) });
      run.reply(came, createAppendSuccess(2));
      return run.elect(n1, 3, voters, [2, 2]);
    };
    expect(back([n2]).brokenMembershipRules).toEqual(['counts-by-newest']);
    expect(back([n2, n3]).brokenMembershipRules).toEqual([]);
  });

  test('a configuration in a snapshot still applies after a restart', () => {
    const next = (voters: readonly NodeId[]) => {
      const { run } = taken(of(n1, n2, n3, n4), [n2, n3]);
      run.apply(n1, 2, of(n1, n2, n3, n4));
      const servers = [n1, n2, n3, n4];
      const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null, servers };
      run.save(n1, { snapshot, log: createLog([], [2, 1]) }).restart(n1);
      return run.elect(n1, 2, voters, [2, 1]);
    };
    expect(next([n2]).brokenMembershipRules).toEqual(['counts-by-newest']);
    expect(next([n2, n3]).brokenMembershipRules).toEqual([]);
  });
});

describe('one-change-at-a-time', () => {
  test('a second change waits until the first is committed', () => {
    const { run } = taken(of(n1, n2, n3, n4, n5), [], taken(of(n1, n2, n3, n4), [n2]));
    expect(run.brokenMembershipRules).toEqual(['one-change-at-a-time']);
    const right = taken(of(n1, n2, n3, n4, n5), [], taken(of(n1, n2, n3, n4), [n2, n3]));
    expect(right.run.brokenMembershipRules).toEqual([]);
  });

  test('reports adding two servers at once, or swapping one for another', () => {
    expect(taken(of(...ALL), []).run.brokenMembershipRules).toEqual(['one-change-at-a-time']);
    expect(taken(of(n1, n2, n4), []).run.brokenMembershipRules).toEqual(['one-change-at-a-time']);
  });

  test('ignores the order of the servers', () => {
    expect(taken(of(n4, n3, n2, n1), []).run.brokenMembershipRules).toEqual([]);
  });
});

describe('own-term-first', () => {
  /** n2 wins term 2, appends an entry, optionally commits it, and then starts a change. */
  const next = (log: readonly Entry[], committed: boolean): HandWrittenRaftRun => {
    const { run } = led();
    run.elect(n2, 2, [n3], [1, 1]);
    let longer = run.proposeAndSave(n2, 2, log, 'y');
    if (committed) run.replicate(n2, n3, 2, longer);
    longer = run.proposeAndSave(n2, 2, longer, of(n2, n3));
    return run;
  };

  test('reports a change before the leader has committed an entry from its term', () => {
    const run = next([createEntry(1, 'x')], false);
    expect(run.brokenMembershipRules).toEqual(['own-term-first']);
    expect(run.violations[0]?.text).toMatch(
      /before committing an entry of its own term\. .* 1\/t1/,
    );
  });

  test('allows a change once a majority has acknowledged an entry from the term', () => {
    expect(next([createEntry(1, 'x')], true).brokenMembershipRules).toEqual([]);
  });
});

describe('leaves-when-removed', () => {
  /** n1 applies its own removal at 1000 ms. */
  const left = (): HandWrittenRaftRun =>
    taken(of(n2, n3), [n2, n3]).run.at(1000).apply(n1, 2, of(n2, n3));

  test('reports a removed leader that keeps sending heartbeats', () => {
    const run = left().at(1300);
    run.append(n1, n2, 1, [2, 1], [], 2);
    expect(run.brokenMembershipRules).toEqual(['leaves-when-removed']);
  });

  test('allows a final heartbeat shortly after the removal', () => {
    const run = left().at(1100);
    run.append(n1, n2, 1, [2, 1], [], 2);
    expect(run.brokenMembershipRules).toEqual([]);
  });

  test('a server that was added back may lead while replaying its earlier removal', () => {
    const { run, log } = taken(of(n1, n2, n3, n4), [n2, n3]);
    run.apply(n1, 2, of(n1, n2, n3, n4)).elect(n2, 2, [n3, n4], [2, 1]);
    const back = [
      ...log,
      createEntry(2, 'y'),
      createEntry(2, of(n2, n3, n4)),
      createEntry(2, of(n1, n2, n3, n4)),
    ];
    run.save(n1, { currentTerm: 2, votedFor: null, log: createLog(back) });
    run.restart(n1).elect(n1, 3, [n2, n3], [5, 2]);
    const longer = run.proposeAndSave(n1, 3, back, 'z');
    for (const id of [n2, n3])
      run.exchange(run.append(n1, id, 3, [5, 2], longer.slice(5)), createAppendSuccess(3));
    for (const [i, { command }] of longer.entries()) run.apply(n1, i + 1, command);
    run.at(run.now + 1000).append(n1, n2, 3, [6, 3], [], 6);
    expect(run.brokenMembershipRules).toEqual([]);
  });
});

describe('snapshot-servers', () => {
  /** n1 saves a snapshot. It has applied the change at index 2, and the one at 3 is uncommitted. */
  const saves = (lastIncludedIndex: number, servers?: readonly NodeId[]): readonly string[] => {
    const { run, log } = taken(of(n1, n2, n3, n4), [n2, n4]);
    run.apply(n1, 2, of(n1, n2, n3, n4));
    taken(of(...ALL), [], { run, log });
    const included = { lastIncludedIndex, lastIncludedTerm: 1, data: {} };
    run.save(n1, { snapshot: { ...included, ...(servers && { servers }) } });
    return run.brokenMembershipRules;
  };

  test('reports a snapshot with no member list, or with a later configuration', () => {
    expect(saves(2)).toEqual(['snapshot-servers']);
    expect(saves(2, ALL)).toEqual(['snapshot-servers']);
    expect(saves(1, [n1, n2, n3, n4])).toEqual(['snapshot-servers']);
  });

  test('allows the configuration in effect at the last included entry, in any order', () => {
    expect(saves(2, [n4, n3, n2, n1])).toEqual([]);
    expect(saves(1, [n1, n2, n3])).toEqual([]);
  });

  test('also checks the snapshots that a leader sends', () => {
    const { run } = led();
    run.install(n1, n3, 1, [1, 1], {});
    expect(run.brokenMembershipRules).toEqual(['snapshot-servers']);
  });
});

describe('accepts-permitted-change, members-keep-up', () => {
  const calm = (): HandWrittenRaftRun => led().run.at(100).calm();
  const ask = (run: HandWrittenRaftRun): HandWrittenRaftRun =>
    run.propose(n1, of(n1, n2, n3, n4), null);

  test('allows refusing a valid change briefly, but not indefinitely', () => {
    const run = ask(ask(calm().at(200)).at(1000));
    expect(run.brokenMembershipRules).toEqual([]);
    expect(ask(run.at(1800)).brokenMembershipRules).toEqual(['accepts-permitted-change']);
  });

  test.each([
    [n5, ['accepts-permitted-change']],
    [n3, []],
  ])("only a member's newer term excuses a refusal: %s", (id, rules) => {
    const run = calm().save(id, { currentTerm: 2, votedFor: id });
    expect(ask(ask(run.at(200)).at(1800)).brokenMembershipRules).toEqual(rules);
  });

  test('allows refusing an invalid change indefinitely', () => {
    const run = calm()
      .at(200)
      .propose(n1, of(...ALL), null)
      .at(2000)
      .propose(n1, of(...ALL), null);
    expect(run.brokenMembershipRules).toEqual([]);
  });

  test('a member that gets no entries is named, and its leader is blamed', () => {
    const { run } = taken('y', [n2], { run: calm(), log: [createEntry(1, 'x')] });
    run.apply(n1, 2, 'y').apply(n2, 1, 'x').apply(n2, 2, 'y').at(1000);
    expect(run.brokenMembershipRules).toEqual([]);
    run.at(2000);
    expect(run.violations.map(({ rule, node }) => `${rule} ${node}`)).toEqual([
      'members-keep-up n1',
    ]);
    expect(run.violations[0]?.text).toMatch(/n3 has applied only .* n1 has sent nothing to n3/);
  });
});
