import { describe, expect, test } from 'vitest';
import { Service } from '../../../../../labs/lab3-raft/service.ts';
import type { Entry } from '../../../../../labs/lab3-raft/types.ts';
import {
  createEntry,
  createLog,
  createAppendRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

const COMMANDS = ['x1', 'x2', 'x3', 'x4'];

/** Returns the service's state after the first `count` commands. */
function stateAfter(count: number): Service['state'] {
  const service = new Service(0);
  for (const [i, command] of COMMANDS.slice(0, count).entries()) service.apply(i + 1, command);
  return service.state;
}

const snapshotAt = (index: number, term = 1, data: unknown = stateAfter(index)) => ({
  lastIncludedIndex: index,
  lastIncludedTerm: term,
  data,
});

/** n1 leads term 1. n1 and n2 have x1 to x4 and have applied up to x3. n3's log is empty. */
function applied(): { run: HandWrittenRaftRun; log: readonly Entry[] } {
  const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);
  let log: readonly Entry[] = [];
  for (const command of COMMANDS) log = run.proposeAndSave('n1', 1, log, command);
  run
    .replicate('n1', 'n2', 1, log)
    .exchange(run.append('n1', 'n2', 1, [4, 1], [], 4), createAppendSuccess(1));
  for (const node of ['n1', 'n2'])
    for (const [i, command] of COMMANDS.slice(0, 3).entries()) run.apply(node, i + 1, command);
  return { run, log };
}

/** Extends the run above: n1 takes a snapshot at index 3 and trims its log. */
function trimmed(): { run: HandWrittenRaftRun; log: readonly Entry[] } {
  const { run, log } = applied();
  run.save('n1', { snapshot: snapshotAt(3), log: createLog(log.slice(3), [3, 1]) });
  return { run, log };
}

describe('saved snapshots', () => {
  test('allows saving a snapshot of applied entries with or before the trimmed log', () => {
    expect(trimmed().run.brokenRules).toEqual([]);
    const { run, log } = applied();
    run
      .save('n1', { snapshot: snapshotAt(2) })
      .save('n1', { log: createLog(log.slice(2), [2, 1]) });
    run.save('n1', { snapshot: snapshotAt(3), log: createLog(log.slice(3), [3, 1]) });
    expect(run.brokenRules).toEqual([]);
  });

  test('no-gap-on-disk: reports trimming the log before saving the snapshot', () => {
    const { run, log } = applied();
    run
      .save('n1', { log: createLog(log.slice(2), [2, 1]) })
      .save('n1', { snapshot: snapshotAt(2) });
    expect(run.brokenRules).toEqual(['no-gap-on-disk']);
  });

  test('snapshot-forward: reports replacing a snapshot with an older one', () => {
    expect(trimmed().run.save('n1', { snapshot: snapshotAt(2) }).brokenRules).toEqual([
      'snapshot-forward',
      'no-gap-on-disk',
    ]);
  });

  test('snapshot-applied: reports a snapshot of unapplied entries', () => {
    expect(applied().run.save('n1', { snapshot: snapshotAt(4) }).brokenRules).toEqual([
      'snapshot-applied',
    ]);
  });

  test('snapshot-term: reports a wrong lastIncludedTerm in the snapshot or the log', () => {
    expect(applied().run.save('n1', { snapshot: snapshotAt(3, 2) }).brokenRules[0]).toBe(
      'snapshot-term',
    );
    const { run, log } = applied();
    run
      .save('n1', { snapshot: snapshotAt(3) })
      .save('n1', { log: createLog(log.slice(3), [3, 2]) });
    expect(run.brokenRules).toContain('snapshot-term');
  });

  test.each([
    ['from a different index', stateAfter(2)],
    ['from different commands', { ...stateAfter(3), history: 5 }],
    ['that is not a service state', 'hello'],
  ])('snapshot-content: reports data %s', (_, data) => {
    const { run } = applied();
    expect(run.save('n1', { snapshot: snapshotAt(3, 1, data) }).brokenRules).toEqual([
      'snapshot-content',
    ]);
  });
});

describe('InstallSnapshot', () => {
  const installs = (cells: Record<string, unknown> | undefined): readonly string[] => {
    const { run } = trimmed();
    const came = run.deliver(run.install('n1', 'n3', 1, [3, 1], stateAfter(3)));
    if (cells) run.save('n3', cells);
    run.restore('n3', [3, 1], stateAfter(3)).reply(came, { term: 1 });
    return run.brokenRules;
  };

  test('install-durable: reports a reply sent before the snapshot is saved', () => {
    expect(installs(undefined)).toEqual(['install-durable']);
    expect(installs({ snapshot: snapshotAt(3) })).toEqual([]);
    expect(installs({ snapshot: snapshotAt(3), log: createLog([], [3, 1]) })).toEqual([]);
  });

  test('install-durable: a follower with the last entry or a newer term need not save', () => {
    const { run } = trimmed();
    run.exchange(run.install('n1', 'n2', 1, [3, 1], stateAfter(3)), { term: 1 });
    const came = run.deliver(run.install('n1', 'n3', 1, [3, 1], stateAfter(3)));
    run.save('n3', { currentTerm: 2, votedFor: null }).reply(came, { term: 2 });
    expect(run.brokenRules).toEqual([]);
  });

  test('snapshot-applied, -term, -content: also check the snapshots that a leader sends', () => {
    const { run } = trimmed();
    run.install('n1', 'n3', 1, [4, 2], stateAfter(2));
    expect(run.brokenRules).toEqual(['snapshot-term', 'snapshot-applied']);
    run.install('n1', 'n3', 1, [3, 1], stateAfter(2));
    expect(run.brokenRules).toContain('snapshot-content');
  });

  test('keeps-later-entries: entries after a snapshot stay in the log', () => {
    const { run } = trimmed();
    run.deliver(run.install('n1', 'n2', 1, [2, 1], stateAfter(2)));
    run.save('n2', { snapshot: snapshotAt(2), log: createLog([], [2, 1]) });
    expect(run.brokenRules).toContain('keeps-later-entries');
  });

  test("allows discarding a log that lacks the snapshot's last entry", () => {
    const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const run = new HandWrittenRaftRun({}, five).elect('n1', 1, ['n2', 'n3']);
    run.proposeAndSave('n1', 1, [], 'z1');
    const came = run.deliver(run.install('n9', 'n1', 2, [1, 2], stateAfter(1), true));
    const cells = { snapshot: snapshotAt(1, 2), log: createLog([], [1, 2]) };
    run
      .save('n1', { currentTerm: 2, votedFor: null, ...cells })
      .restore('n1', [1, 2], stateAfter(1));
    run.reply(came, { term: 2 });
    expect(run.brokenRules).toEqual([]);
  });

  test('apply-committed: reports applying from a log that conflicts with a snapshot', () => {
    const applies = (command: string): readonly string[] => {
      const run = new HandWrittenRaftRun({}, ['n1', 'n2', 'n3', 'n4', 'n5']).elect('n1', 1, [
        'n2',
        'n3',
      ]);
      run.proposeAndSave('n1', 1, [], 'z1');
      const log = run.elect('n3', 2, ['n4', 'n5']).proposeAndSave('n3', 2, [], 'x1');
      run.replicate('n3', 'n4', 2, log).replicate('n3', 'n5', 2, log);
      run.deliver(run.install('n3', 'n1', 2, [1, 2], stateAfter(1)));
      if (command === 'x1') run.save('n1', { currentTerm: 2, votedFor: null, log: createLog(log) });
      return run.apply('n1', 1, command).brokenRules;
    };
    expect(applies('z1')).toContain('apply-committed');
    expect(applies('x1')).not.toContain('apply-committed');
  });

  test('log-matching: reports keeping entries after a conflicting snapshot', () => {
    const { run, log } = applied();
    run.deliver(run.install('n9', 'n2', 2, [2, 2], stateAfter(2), true));
    const cells = { snapshot: snapshotAt(2, 2), log: createLog(log.slice(2), [2, 2]) };
    run.save('n2', { currentTerm: 2, votedFor: null, ...cells });
    expect(run.brokenRules).toContain('log-matching');
  });

  test("refuses-old-terms: reports installing a snapshot from an older term's leader", () => {
    const { run } = trimmed();
    run.save('n3', { currentTerm: 2, votedFor: null });
    run.deliver(run.install('n1', 'n3', 1, [3, 1], stateAfter(3)));
    run.restore('n3', [3, 1], stateAfter(3));
    expect(run.brokenRules[0]).toBe('refuses-old-terms');
  });

  const resent = (count: number): readonly string[] => {
    const { run } = trimmed();
    const send = () => run.install('n1', 'n3', 1, [3, 1], stateAfter(3));
    const [first, ...others] = [send(), send(), send()];
    if (!first) return [];
    const came = run.deliver(first);
    run.save('n3', { snapshot: snapshotAt(3) }).deliver(run.reply(came, { term: 1 }));
    for (const one of others) run.deliver(one);
    for (let i = 0; i < count; i++) send();
    return run.brokenRules;
  };

  test('snapshot-once: allows five resends of an acknowledged snapshot, but not six', () => {
    expect(resent(6)).toEqual(['snapshot-once']);
    expect(resent(5)).toEqual([]);
  });

  test('snapshot-when-needed: reports a snapshot whose last entry the follower has', () => {
    const { run } = trimmed();
    run.install('n1', 'n3', 1, [3, 1], stateAfter(3));
    expect(run.brokenRulesOnRequest).toEqual([]);
    run.install('n1', 'n2', 1, [3, 1], stateAfter(3));
    expect(run.brokenRulesOnRequest).toEqual(['snapshot-when-needed']);
  });

  const refusing = (count: number): readonly string[] => {
    const { run, log } = trimmed();
    run.save('n2', { snapshot: snapshotAt(3), log: createLog(log.slice(3), [3, 1]) });
    run.exchange(run.append('n1', 'n2', 1, [1, 1], log.slice(1)), createAppendSuccess(1));
    for (let i = 0; i < count; i++)
      run
        .at(run.now + 25)
        .exchange(run.append('n1', 'n2', 1, [1, 1], log.slice(1)), createAppendRefusal(1));
    return run.brokenRules;
  };

  test('accepts-matching-entries: limits refusals of an index that a snapshot covers', () => {
    expect(refusing(6)).toEqual([]);
    expect(refusing(7)).toEqual(['accepts-matching-entries']);
  });
});

describe('after a restart', () => {
  test('a server must restore its snapshot and learn of later commits before applying', () => {
    const { run } = trimmed();
    run.restart('n1').restore('n1', [3, 1], stateAfter(3)).apply('n1', 4, 'x4');
    expect(run.brokenRules).toEqual(['apply-committed']);
    const { run: other } = trimmed();
    expect(other.restart('n1').apply('n1', 4, 'x4').brokenRules).toContain('apply-order');
  });

  test('the report of a refusal mentions a saved log that conflicts with the snapshot', () => {
    const { run } = applied();
    run.save('n2', { snapshot: snapshotAt(3, 2) }).restart('n2');
    run.exchange(run.append('n1', 'n2', 1, [3, 2]), createAppendRefusal(1));
    expect(run.violations.find(({ rule }) => rule === 'accepts-matching-entries')?.text).toMatch(
      /a snapshot that ends with it\. The saved log has 3\/t1, .* When your server starts, .*\?$/,
    );
  });

  test('a server may recover from a crash between saving the snapshot and the log', () => {
    const { run, log } = applied();
    run
      .save('n2', { snapshot: snapshotAt(3) })
      .restart('n2')
      .restore('n2', [3, 1], stateAfter(3));
    run
      .exchange(run.append('n1', 'n2', 1, [4, 1], [], 4), createAppendSuccess(1))
      .apply('n2', 4, 'x4');
    run.save('n2', { log: createLog(log.slice(3), [3, 1]) });
    expect(run.brokenRules).toEqual([]);
    expect(createEntry(1, 'x4')).toEqual(log[3]);
  });
});
