import { describe, expect, test } from 'vitest';
import type { Violation } from '../../../../kit/monitor.ts';
import type { Entry } from '../../../../../labs/lab3-raft/types.ts';
import {
  beats,
  createGrant,
  createLog,
  createVoteRefusal,
  createAppendRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

const fault = {
  type: 'fault',
  id: 'f',
  kind: 'crash',
  text: '',
  phase: 'begin',
  nodes: ['n2'],
} as const;

/** n1 sends heartbeats until the given time, and gets no replies. */
function unanswered(run: HandWrittenRaftRun, until: number): HandWrittenRaftRun {
  for (let at = run.now + 50; at <= until; at += 50)
    for (const peer of ['n2', 'n3']) run.at(at).append('n1', peer, 1, [0, 0]);
  return run;
}

const lead = (): HandWrittenRaftRun => new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);

describe('elects-a-leader', () => {
  test('reports three calm seconds without a leader', () => {
    const run = new HandWrittenRaftRun().calm();
    expect(run.at(2999).brokenRules).toEqual([]);
    expect(run.at(3000).brokenRules).toEqual(['elects-a-leader']);
    expect(run.violations[0]?.text).toContain('No server has started an election');
  });

  describe('after split votes', () => {
    const split = (timeout: number, terms: number, options = {}): HandWrittenRaftRun => {
      const run = new HandWrittenRaftRun(options).crash('n3').calm();
      for (let term = 1; term <= terms; term++)
        for (const node of ['n1', 'n2']) run.at(term * timeout).requestVote(node, 'n3', term);
      return run;
    };

    test.each([
      { spread: 40, candidates: ['n1', 'n2'], isNarrow: true },
      { spread: 0, candidates: ['n1', 'n2'], isNarrow: false, isFixed: true },
      { spread: 200, candidates: ['n1', 'n2'], isNarrow: false },
      { spread: 40, candidates: ['n1'], isNarrow: false },
    ])('the range is blamed only if it is narrow and votes split: %j', (row) => {
      const run = new HandWrittenRaftRun().calm();
      for (let term = 1; run.now < 3000; term++) {
        const requests = row.candidates.map((node) => run.requestVote(node, 'n3', term));
        run.at(run.now + 45);
        for (const request of requests) run.deliver(request);
        run.at(run.now + 205 + (term % 2) * row.spread);
      }
      const { text } = run.violations.find(({ rule }) => rule === 'elects-a-leader') ?? {};
      expect(text?.includes('too narrow')).toBe(row.isNarrow);
      expect(text?.includes('a new random timeout for each election')).toBe(row.isFixed ?? false);
    });

    test('long timeouts get six elections, even if that takes more than 3 s', () => {
      expect(split(990, 6).at(6900).brokenRules).toEqual([]);
      expect(split(990, 7).at(7000).brokenRules).toEqual(['elects-a-leader']);
    });

    test.each([
      ['six elections have failed', split(400, 7)],
      ['the servers have given up', split(400, 2)],
      ['a suite sets a shorter limit', split(990, 2, { leaderWithin: 2500 })],
    ])('the limit is not extended if %s', (_, run) => {
      expect(run.at(3000).brokenRules).toEqual(['elects-a-leader']);
    });
  });

  test('blames an electable server that never starts an election', () => {
    const run = lead();
    run.replicate('n1', 'n2', 1, run.proposeAndSave('n1', 1, [], 'x1')).calm();
    for (const term of [2, 3, 4]) run.at(run.now + 500).requestVote('n3', 'n1', term);
    run.at(5000);
    expect(run.violations.at(-1)).toMatchObject({ rule: 'elects-a-leader', node: 'n1' });
    expect(run.violations.at(-1)?.text).toContain('n1 could win, with a log that ends at 1/t1');
    expect(run.violations.at(-1)?.text).toMatch(/What resets the election timer of n\d\?$/);
  });

  test('extends the limit by a bounded time for a sleep that began on a slow clock', () => {
    const run = new HandWrittenRaftRun();
    const slow = { ...fault, nodes: ['n1', 'n2', 'n3'], rate: 0.2 };
    run
      .emit(slow)
      .at(100)
      .emit({ ...slow, phase: 'end' })
      .calm();
    expect(run.at(6000).brokenRules).toEqual([]);
    expect(run.at(6100).brokenRules).toEqual(['elects-a-leader']);
  });

  test("doesn't count a leader if another server knows a newer term", () => {
    const run = lead().save('n2', { currentTerm: 2 }).calm();
    for (let at = 100; at < 3000; at += 50) run.at(at).append('n1', 'n3', 1, [0, 0]);
    expect(run.at(3100).brokenRules).toContain('elects-a-leader');
  });

  test.each([
    { members: ['n1', 'n3'], isCounted: true },
    { members: ['n1', 'n2', 'n3'], isCounted: false },
  ])('if membership can change, only a member can outdate a leader: %j', (row) => {
    const run = new HandWrittenRaftRun().probe('n1', 'members', row.members);
    run.elect('n1', 1, ['n3']).save('n2', { currentTerm: 2 }).calm();
    beats(run, 3100, 1, ['n3']);
    expect(run.brokenRules.includes('elects-a-leader')).toBe(!row.isCounted);
  });

  test('is satisfied by a real leader or a puppet', () => {
    expect(beats(lead().calm(), 3500).brokenRules).toEqual([]);
    const run = new HandWrittenRaftRun().calm().at(500);
    run.append('p1', 'n2', 1, [0, 0], [], 0, true);
    expect(run.at(4000).brokenRules).toEqual([]);
  });

  test('is suspended without a running majority, during faults and by message loss', () => {
    expect(new HandWrittenRaftRun().crash('n2').crash('n3').calm().at(9000).brokenRules).toEqual(
      [],
    );
    expect(new HandWrittenRaftRun().calm().emit(fault).at(9000).brokenRules).toEqual([]);
    const lossy = new HandWrittenRaftRun().calm().at(1000);
    lossy.emit({ type: 'drop', id: 1, from: 'n1', to: 'n2', why: 'loss' });
    expect(lossy.at(3999).brokenRules).toEqual([]);
    expect(lossy.at(4000).brokenRules).toEqual(['elects-a-leader']);
    const late = new HandWrittenRaftRun().crash('n2').crash('n3').calm().at(2000).start('n2');
    expect(late.at(4999).brokenRules).toEqual([]);
    expect(late.at(5000).brokenRules).toEqual(['elects-a-leader']);
  });

  test('requires a leader during a partition only if a majority is connected', () => {
    const apart = (pairs: readonly (readonly [string, string])[]): HandWrittenRaftRun => {
      const run = new HandWrittenRaftRun().calm();
      for (const [from, to] of pairs) run.emit({ type: 'drop', id: 1, from, to, why: 'cut' });
      return run.at(4000);
    };
    expect(
      apart([
        ['n1', 'n2'],
        ['n2', 'n3'],
        ['n3', 'n1'],
      ]).brokenRules,
    ).toEqual([]);
    expect(
      apart([
        ['n1', 'n2'],
        ['n3', 'n1'],
      ]).brokenRules,
    ).toEqual(['elects-a-leader']);
  });

  test('the leaderWithin option overrides the limit', () => {
    expect(new HandWrittenRaftRun({ leaderWithin: 500 }).calm().at(501).brokenRules).toEqual([
      'elects-a-leader',
    ]);
  });
});

describe('steady-leader', () => {
  test('reports a follower that starts an election soon after a heartbeat', () => {
    const run = beats(lead().calm(), 1000).at(1050);
    run.requestVote('n2', 'n1', 2);
    expect(run.brokenRules).toEqual(['steady-leader']);
    expect((run.violations[0] as Violation).node).toBe('n2');
  });

  test('counts the time that a follower has spent saving', () => {
    const run = beats(lead().calm(), 1000).at(1010);
    const save = { node: 'n2', life: 1, save: 9, cells: {} };
    run.emit({ type: 'save', ...save, bytes: 0 });
    run.at(1140).emit({ type: 'durable', ...save });
    run.at(1160).requestVote('n2', 'n1', 2);
    expect(run.brokenRules).not.toContain('steady-leader');
  });

  test('reports a leader that starts an election', () => {
    const run = beats(lead().calm(), 1000).at(1010);
    run.requestVote('n1', 'n2', 2);
    expect(run.brokenRules).toEqual(['steady-leader']);
  });

  test('allows elections before the calm period, before all reply, or after a newer term', () => {
    const before = beats(lead(), 1000);
    before.requestVote('n2', 'n1', 2);
    expect(before.brokenRules).toEqual([]);
    const some = beats(lead().calm(), 1000, 1, ['n2']);
    some.requestVote('n3', 'n1', 2);
    expect(some.brokenRules).not.toContain('steady-leader');
    const newer = beats(lead().calm(), 1000).at(1010);
    newer.exchange(newer.append('n1', 'n2', 1, [0, 0]), createVoteRefusal(3));
    newer.requestVote('n3', 'n2', 4);
    expect(newer.brokenRules.includes('steady-leader')).toBe(false);
  });

  test('allows a leader that had no replies to step down as the calm period begins', () => {
    const run = unanswered(lead(), 600).calm();
    const sent = ['n2', 'n3'].map((to) => run.append('n1', to, 1, [0, 0]));
    for (const one of sent) run.exchange(one, createAppendSuccess(1));
    run.at(1400).requestVote('n1', 'n2', 2);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('sends-heartbeats', () => {
  test('reports a leader that stops sending to a follower, even outside a calm period', () => {
    const run = beats(beats(lead(), 1000), 1500, 1, ['n3']);
    run.requestVote('n2', 'n1', 2);
    expect(run.brokenRules).toEqual(['sends-heartbeats']);
    expect((run.violations[0] as Violation).node).toBe('n1');
  });

  test('names the leader, its requests, and the age of an unanswered one', () => {
    const run = beats(beats(lead(), 1000), 1500, 1, ['n3']).at(1510);
    run.append('n1', 'n3', 1, [0, 0]);
    run.at(1512).requestVote('n2', 'n1', 2);
    expect(run.violations[0]?.text).toContain(
      'Now n2 starts an election. During that silence, n1 sent AppendEntries to n3. ' +
        'n1 has no reply yet to its last request to n3 (sent 2 ms ago).',
    );
  });

  test('reports a leader that stops after a refusal, and explains the mistake', () => {
    const run = beats(lead(), 1000);
    run.exchange(run.append('n1', 'n2', 1, [1, 1]), createAppendRefusal(1));
    run.at(1300).requestVote('n1', 'n2', 2);
    expect(run.brokenRules).toEqual(['sends-heartbeats']);
    expect(run.violations[0]?.text).toContain("A refusal in the leader's own term is no reason");
  });

  test('reports a silent election winner, unless it sees a newer term or crashes', () => {
    const wins = (): HandWrittenRaftRun => {
      const run = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
      const came = run.deliver(run.requestVote('n1', 'n2', 1));
      run.save('n2', { currentTerm: 1, votedFor: 'n1' });
      run.deliver(run.reply(came, createGrant(1)));
      return run;
    };
    expect(wins().at(60).brokenRules).toEqual(['sends-heartbeats']);
    const speaks = wins();
    speaks.append('n1', 'n2', 1, [0, 0]);
    expect(speaks.at(60).brokenRules).toEqual([]);
    const deposed = wins();
    deposed.deliver(deposed.requestVote('n3', 'n1', 2));
    expect(deposed.at(60).brokenRules).toEqual([]);
    expect(wins().crash('n1').at(60).brokenRules).toEqual([]);
  });

  test('allows a leader to stop if it gets no replies or sees a newer term', () => {
    const alone = unanswered(lead(), 600).at(1000);
    alone.requestVote('n2', 'n3', 2);
    expect(alone.brokenRules).toEqual([]);
    const deposed = beats(lead(), 1000);
    deposed.deliver(deposed.requestVote('n3', 'n1', 2));
    deposed.at(1400).requestVote('n2', 'n3', 3);
    expect(deposed.brokenRules).toEqual([]);
  });

  test('allows a leader to stop after one unanswered round, unless a majority has replied', () => {
    const isolated = beats(lead(), 1000).at(1050);
    for (const node of ['n2', 'n3']) isolated.append('n1', node, 1, [0, 0]);
    isolated.at(1300).requestVote('n2', 'n3', 2);
    expect(isolated.brokenRules).toEqual([]);
    const heard = beats(lead(), 1000).at(1050);
    heard.append('n1', 'n2', 1, [0, 0]);
    heard.exchange(heard.append('n1', 'n3', 1, [0, 0]), createAppendSuccess(1));
    heard.at(1300).requestVote('n2', 'n3', 2);
    expect(heard.brokenRules).toEqual(['sends-heartbeats']);
  });

  test("doesn't blame a leader that was waiting for its disk", () => {
    const run = beats(lead().calm(), 1000);
    const save = { node: 'n1', life: 1, save: 0, cells: { log: createLog([]) as never } };
    run.emit({ type: 'save', ...save, bytes: 0 });
    run.at(1500).emit({ type: 'durable', ...save });
    run.requestVote('n2', 'n1', 2);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('makes-progress', () => {
  const accepted = (): { run: HandWrittenRaftRun; log: readonly Entry[] } => {
    const run = beats(lead().calm(), 200);
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    return { run, log };
  };
  const all = (run: HandWrittenRaftRun, log: readonly Entry[], on: readonly string[]) => {
    for (const node of ['n2', 'n3']) run.replicate('n1', node, 1, log);
    for (const node of ['n2', 'n3'])
      run.exchange(run.append('n1', node, 1, [1, 1], [], 1), createAppendSuccess(1));
    for (const node of on) run.apply(node, 1, 'x1');
    return run;
  };

  test('blames the server that fails to apply an entry in time', () => {
    const { run, log } = accepted();
    all(run, log, ['n1', 'n2']);
    expect(run.at(1650).brokenRules).toEqual([]);
    expect(run.at(1660).brokenRules).toEqual(['makes-progress']);
    expect((run.violations[0] as Violation).node).toBe('n3');
  });

  test.each([
    { slowed: 'n3', reportedAt: 7700 },
    { slowed: 'n2', reportedAt: 1660 },
  ])('waits for a sleep that n3 began on a slow clock: %j', ({ slowed, reportedAt }) => {
    const run = lead();
    for (const phase of ['begin', 'end'])
      run.emit({ ...fault, kind: 'skew', nodes: [slowed], rate: 0.2, phase });
    beats(run.calm(), 200);
    all(run, run.proposeAndSave('n1', 1, [], 'x1'), ['n1', 'n2']);
    const isReportedAt = (time) => run.at(time).brokenRules.includes('makes-progress');
    expect([isReportedAt(reportedAt - 200), isReportedAt(reportedAt)]).toEqual([false, true]);
  });

  test('asks about committing or applying, once the entry has been replicated', () => {
    const ask = (run: HandWrittenRaftRun): string => run.at(1660).violations[0]?.text ?? '';
    const [follower, leader, uncommitted] = [accepted(), accepted(), accepted()];
    expect(ask(all(follower.run, follower.log, ['n1', 'n2']))).toMatch(/your follower .*\?$/);
    expect(ask(all(leader.run, leader.log, ['n2', 'n3']))).toMatch(/your leader apply .*\?$/);
    uncommitted.run.replicate('n1', 'n2', 1, uncommitted.log);
    expect(ask(uncommitted.run)).toMatch(/your leader raise commitIndex.*\?$/);
    expect(ask(accepted().run), 'the rule asks about nextIndex').toMatch(/[^?]$/);
  });

  test('is satisfied once every running server has applied the entry', () => {
    const { run, log } = accepted();
    expect(all(run, log, ['n1', 'n2', 'n3']).at(2000).brokenRules).toEqual([]);
    const down = accepted();
    all(down.run, down.log, ['n1', 'n2']).crash('n3');
    expect(down.run.at(2000).brokenRules).toEqual([]);
  });

  describe('an idle follower that missed a committed entry', () => {
    const missed = (): HandWrittenRaftRun => {
      const run = lead();
      run.replicate('n1', 'n2', 1, run.proposeAndSave('n1', 1, [], 'x1'));
      return run.exchange(run.append('n1', 'n2', 1, [1, 1], [], 1), createAppendSuccess(1));
    };

    test('must catch up within 1.5 s of calm', () => {
      expect(beats(missed(), 3000, 1, ['n3']).brokenRules).toEqual([]);
      const run = beats(missed().calm(), 1500, 1, ['n3']);
      expect(run.brokenRules).toEqual([]);
      expect(beats(run, 1700, 1, ['n3']).brokenRules).toContain('makes-progress');
    });

    test("need not apply an older term's entry that the new leader can't commit", () => {
      const run = missed().elect('n2', 2, ['n1'], [1, 1]).save('n3', { currentTerm: 2 }).calm();
      for (let at = 100; at < 3000; at += 50)
        run.at(at).exchange(run.append('n2', 'n3', 2, [0, 0]), createAppendSuccess(2));
      expect(run.brokenRules).toEqual([]);
    });
  });

  test('ignores entries accepted before a new election or before the calm period', () => {
    const { run } = accepted();
    const came = run.deliver(run.requestVote('n2', 'n3', 2));
    run.save('n3', { currentTerm: 2, votedFor: 'n2' }).reply(came, createGrant(2));
    expect(run.at(2000).brokenRules.includes('makes-progress')).toBe(false);
    const before = beats(lead(), 200);
    before.proposeAndSave('n1', 1, [], 'x1');
    expect(before.calm().at(2500).brokenRules).toEqual([]);
  });
});
