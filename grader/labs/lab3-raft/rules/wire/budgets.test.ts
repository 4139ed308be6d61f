import { describe, expect, test } from 'vitest';
import {
  createEntry,
  createLog,
  createAppendRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

describe('few-messages, few-bytes', () => {
  const sends = (
    options: { readonly [name: string]: number },
    count: number,
  ): readonly string[] => {
    const run = new HandWrittenRaftRun(options);
    for (let i = 0; i < count; i++) run.requestVote('n1', 'n2', 1);
    return run.brokenRulesOnRequest;
  };

  test('reports exceeding the request limit, if the scenario sets one', () => {
    expect(sends({ messages: 5 }, 5)).toEqual([]);
    expect(sends({ messages: 5 }, 6)).toEqual(['few-messages']);
    expect(sends({}, 6)).toEqual([]);
  });

  test.each([
    { options: { messages: 20, budgetPeriod: 400 }, gap: 50, broken: [] },
    { options: { bytes: 4000, budgetPeriod: 400 }, gap: 50, broken: [] },
    { options: { messages: 20, budgetPeriod: 400 }, gap: 20, broken: ['few-messages'] },
    { options: { messages: 20 }, gap: 50, broken: ['few-messages'] },
  ])('heartbeats in a long run: %j', ({ options, gap, broken }) => {
    const run = new HandWrittenRaftRun(options).elect('n1', 1, ['n2']);
    while (run.wait(gap).now < 5000)
      for (const to of ['n2', 'n3'])
        run.exchange(run.append('n1', to, 1, [0, 0]), createAppendSuccess(1));
    expect(run.brokenRulesOnRequest).toEqual(broken);
  });

  test('reports exceeding the byte limit', () => {
    expect(sends({ bytes: 10_000 }, 5)).toEqual([]);
    expect(sends({ bytes: 300 }, 5)).toEqual(['few-bytes']);
  });

  test('few-bytes names the entries that were sent again after they were acknowledged', () => {
    const run = new HandWrittenRaftRun({ bytes: 1000 }).elect('n1', 1, ['n2']);
    const log = run.proposeAndSave('n1', 1, run.proposeAndSave('n1', 1, [], 'x1'), 'x2');
    run.replicate('n1', 'n2', 1, log);
    for (let i = 0; i < 5; i++) run.append('n1', 'n2', 1, [0, 0], log);
    expect(run.brokenRulesOnRequest).toEqual(['few-bytes']);
    expect(run.violations[0]?.text).toContain('Entries 1 to 2 were sent to n2 again');
  });

  test('reports rapid retries to a silent server, but not regular heartbeats', () => {
    const asks = (pause: number): readonly string[] => {
      const run = new HandWrittenRaftRun({ unanswered: 5 }).elect('n1', 1, ['n2']);
      for (let i = 0; i < 9; i++) run.at(run.now + pause).append('n1', 'n3', 1, [0, 0]);
      return run.brokenRulesOnRequest;
    };
    expect(asks(2)).toEqual(['few-messages']);
    expect(asks(50)).toEqual([]);
  });

  test('a leader may send many new entries to a silent server, each of them once', () => {
    const pipelines = (what: 'new' | 'all'): readonly string[] => {
      const run = new HandWrittenRaftRun({ unanswered: 5 }).elect('n1', 1, ['n2']);
      let log = run.proposeAndSave('n1', 1, [], 'x');
      for (let i = 1; i < 30; i++, log = run.proposeAndSave('n1', 1, log, `x${i}`)) {
        const known = what === 'all' ? 0 : log.length - 1;
        run.at(run.now + 2).append('n1', 'n3', 1, [known, known && 1], log.slice(known));
      }
      return run.brokenRulesOnRequest;
    };
    expect(pipelines('new')).toEqual([]);
    expect(pipelines('all')).toEqual(['few-messages']);
  });

  test('reports duplicate heartbeats, but not merely frequent ones', () => {
    const beats = (...pauses: readonly number[]): readonly string[] => {
      const run = new HandWrittenRaftRun({ twins: 3 }).elect('n1', 1, ['n2']);
      for (let i = 0; i < 9; i++)
        run.at(run.now + (pauses[i % 2] ?? 0)).append('n1', 'n2', 1, [0, 0]);
      return run.brokenRulesOnRequest;
    };
    expect(beats(45, 5)).toEqual(['few-messages']);
    expect(beats(25, 25)).toEqual([]);
  });

  test("doesn't count replies", () => {
    const run = new HandWrittenRaftRun({ messages: 2 });
    for (let i = 0; i < 2; i++)
      run.exchange(run.append('n1', 'n2', 1, [0, 0]), createAppendSuccess(1));
    expect(run.brokenRulesOnRequest).toEqual([]);
  });
});

describe('few-round-trips', () => {
  const backsUp = (refusals: number, apart: number): readonly string[] => {
    const run = new HandWrittenRaftRun({ roundTrips: 4 }).elect('n1', 1, ['n2']);
    const sent = Array.from({ length: refusals }, (_, i) => {
      const one = run.at(run.now + apart).append('n1', 'n3', 1, [20 - i, 1]);
      if (apart > 0) run.exchange(one, createAppendRefusal(1));
      return one;
    });
    if (apart === 0)
      for (const one of sent) run.at(run.now + 1).exchange(one, createAppendRefusal(1));
    return run.brokenRulesOnRequest;
  };

  test('reports more sequential refusals than the scenario allows', () => {
    expect(backsUp(4, 5)).toEqual([]);
    expect(backsUp(5, 5)).toEqual(['few-round-trips']);
  });

  test('counts refusals of concurrent requests as one round trip', () => {
    expect(backsUp(12, 0)).toEqual([]);
  });
});

describe('thrifty-saves', () => {
  const log = createLog([createEntry(1, 'x1')]);
  const saves = (...all: readonly object[]): readonly string[] => {
    const run = new HandWrittenRaftRun();
    for (const cells of all) run.save('n1', { ...cells });
    return run.brokenRulesOnRequest;
  };

  test('reports a save that changes nothing or rewrites an unchanged log', () => {
    expect(saves({ currentTerm: 1 }, { currentTerm: 1 })).toEqual(['thrifty-saves']);
    expect(saves({ log }, { log })).toEqual(['thrifty-saves']);
    expect(saves({ log }, { currentTerm: 2, log })).toEqual(['thrifty-saves']);
  });

  test('allows saving changed cells, and an unchanged vote along with a new term', () => {
    const next = createLog([createEntry(1, 'x1'), createEntry(1, 'x2')]);
    expect(
      saves(
        { currentTerm: 1, votedFor: 'n1' },
        { currentTerm: 2, votedFor: 'n1' },
        { log },
        { log: next },
      ),
    ).toEqual([]);
  });
});

describe('log-is-trimmed', () => {
  test('reports a saved log that is longer than the scenario allows', () => {
    const entries = [createEntry(1, 'x1'), createEntry(1, 'x2'), createEntry(1, 'x3')];
    const run = new HandWrittenRaftRun({ logEntries: 2 }).save('n1', {
      log: createLog(entries.slice(0, 2)),
    });
    expect(run.brokenRulesOnRequest).toEqual([]);
    expect(run.save('n1', { log: createLog(entries) }).brokenRulesOnRequest).toEqual([
      'log-is-trimmed',
    ]);
  });
});
