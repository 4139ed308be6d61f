import { describe, expect, test } from 'vitest';
import { HandWrittenJob } from './hand-written-run.ts';

/** Creates a run in which both files have been mapped and both keys correctly reduced. */
const reduced = (): HandWrittenJob =>
  new HandWrittenJob().map('w1', 'a').map('w2', 'b').reduce('w1', 'the', 2).reduce('w2', 'cat', 1);

const done = (): HandWrittenJob =>
  reduced().commit('w1', 'out-0', 'the 3\n').commit('w2', 'out-1', 'cat 1\n');

test('a correct job breaks no rule', () => {
  expect(done().returnFinished().waitUntil(100_000)).toEqual([]);
});

describe('output-is-whole', () => {
  test('a half-written output file is reported', () => {
    expect(reduced().write('w1', 'out-0', 'the').brokenRules).toEqual(['output-is-whole']);
  });

  test('a file that another worker is still writing is reported', () => {
    const run = reduced().commit('w1', 'out-0', 'the', ['w2']);
    expect(run.brokenRules).toEqual(['output-is-whole']);
    expect(run.violations[0]?.text).toMatch(/while a write by w2 was still in progress/);
    expect(run.violations[0]?.text).toContain('finds 3 characters (expected: 6).');
  });

  test('the same bytes may be written again', () => {
    expect(
      done().commit('w2', 'out-0', 'the 3\n').write('w2', 'out-0', 'the 3\n').brokenRules,
    ).toEqual([]);
  });
});

describe('the lines of an output file', () => {
  test.each([
    ['a key from a different partition', 'cat 1\nthe 3\n', 'key-in-its-partition'],
    ['two lines for one key', 'the 2\nthe 1\n', 'one-line-per-key'],
    ['no line for a key', '', 'no-pair-lost'],
    ['a wrong sum', 'the 4\n', 'same-as-sequential'],
    ['an empty line at the start', '\nthe 3\n', 'same-as-sequential'],
    ['an empty line at the end', 'the 3\n\n', 'same-as-sequential'],
  ])('%s', (_what, text, rule) => {
    expect(reduced().commit('w1', 'out-0', text).brokenRules).toContain(rule);
    // Before step A3, a worker may write directly to the output file. Its lines are still checked.
    expect(reduced().writeWhole('w1', 'out-0', text).brokenRules).toContain(rule);
  });

  test('a temporary file counts as shared only if two tasks write it before its rename', () => {
    const getReport = (run: HandWrittenJob): string | undefined =>
      run.commit('w1', 'out-0', 'cat 1\n').violations[0]?.text;
    const begun = (): HandWrittenJob => reduced().beginWrite('w1', 'cat');
    expect(getReport(begun().beginWrite('w1', 'the'))).toMatch(
      /contents of both out-0 and out-1 were written to tmp-w1\. Can two .* name\?$/,
    );
    expect(getReport(begun())).toMatch(/belongs in out-1\.$/);
    const inTurn = begun().commit('w1', 'out-1', 'cat 1\n').beginWrite('w1', 'the');
    expect(getReport(inTurn)).toMatch(/belongs in out-1\.$/);
  });

  test('a file without keys must be empty, and the final newline is optional', () => {
    const commit = (text: string) => new HandWrittenJob({}).commit('w1', 'out-0', text);
    expect(commit('').brokenRules).toEqual([]);
    expect(commit('\n').violations[0]?.text).toMatch(/line 1 is empty. No key belongs/);
    expect(reduced().commit('w1', 'out-0', 'the 3').brokenRules).toEqual([]);
  });

  test.each([
    ['the 3\n\n', []],
    ['the\t3 \r\n', []],
    ['the: 3', []],
    ['the 33\n', ['same-as-sequential']],
    ['the 3\nthe\t3\n', ['same-as-sequential']],
    ['\n', ['no-pair-lost']],
  ])('with forgivesForm, %j violates %j', (text, rules) => {
    const run = new HandWrittenJob(undefined, { forgivesForm: true }).map('w1', 'a').map('w2', 'b');
    expect(run.reduce('w1', 'the', 2).commit('w1', 'out-0', text).brokenRules).toEqual(rules);
  });

  test.each([true, false])('a crash loses map output, unless it was saved: %s', (isSaved) => {
    const run = new HandWrittenJob().map('w1', 'a').map('w2', 'b');
    if (isSaved) run.save('w2', { memory: 'b' });
    run.crash('w2').at(50).start('w2').reduce('w1', 'the', 1).commit('w1', 'out-0', 'the 2\n');
    expect(run.violations[0]?.text.includes('lost the output')).toBe(!isSaved);
  });

  test('a key that was reduced without one of its values', () => {
    const run = new HandWrittenJob().map('w1', 'a');
    run.beginMap('w2', 'b');
    run.reduce('w1', 'the', 1).commit('w1', 'out-0', 'the 2\n');
    expect(run.brokenRules).toEqual(['no-pair-lost']);
    expect(run.violations[0]?.proof[0]?.text).toMatch(/starts mapping b/);
  });

  test('a key whose missing value is on an unreachable worker', () => {
    const run = new HandWrittenJob().map('w1', 'a').map('w2', 'b');
    run.lose('w1', 'w2').reduce('w1', 'the', 1).commit('w1', 'out-0', 'the 2\n');
    expect(run.brokenRules).toEqual(['no-pair-lost']);
    expect(run.violations[0]?.text).toMatch(/w2 mapped b, and a message from w1 to w2 was lost/);
  });

  test('a key that was reduced with an extra value', () => {
    const run = new HandWrittenJob().map('w1', 'a').map('w2', 'b').reduce('w1', 'the', 3);
    expect(run.commit('w1', 'out-0', 'the 4\n').brokenRules).toEqual(['no-pair-twice']);
  });
});

describe('runs-the-job', () => {
  test('a correct line that did not come from `reduce` is reported', () => {
    const run = new HandWrittenJob().map('w1', 'a').map('w2', 'b');
    expect(run.commit('w1', 'out-0', 'the 3\n').brokenRules).toEqual(['runs-the-job']);
  });

  test('an input file that was only partly mapped is reported', () => {
    const run = new HandWrittenJob().map('w1', 'a', 1).map('w2', 'b').reduce('w1', 'the', 2);
    expect(run.commit('w1', 'out-0', 'the 3\n').brokenRules).toEqual(['runs-the-job']);
  });
});

describe('done-means-done', () => {
  test('a job that ends before its last file exists is reported', () => {
    const run = reduced().commit('w1', 'out-0', 'the 3\n').returnFinished();
    expect(run.brokenRules).toEqual(['done-means-done']);
  });
});

describe('few-reruns', () => {
  test('the third run of a map task is reported while nothing has failed', () => {
    const run = new HandWrittenJob().map('w1', 'a').map('w2', 'a').map('w1', 'a');
    expect(run.brokenRules).toEqual(['few-reruns']);
  });

  test('after a crash, a task may run any number of times', () => {
    const run = new HandWrittenJob().map('w1', 'a').crash('w2').start('w2').map('w2', 'a');
    expect(run.map('w1', 'a').brokenRules).toEqual([]);
  });
});

describe('keeps-workers-busy', () => {
  test('a worker that is idle while a file waits is reported', () => {
    const run = new HandWrittenJob().map('w1', 'a');
    expect(run.waitUntil(400)).toEqual(['keeps-workers-busy']);
  });

  test('a worker may be idle once every map task has started', () => {
    const run = new HandWrittenJob().map('w1', 'a');
    run.beginMap('w2', 'b');
    expect(run.waitUntil(400)).toEqual([]);
  });
});

describe('shares-reduce-tasks', () => {
  const mapAll = (): HandWrittenJob => new HandWrittenJob().map('w1', 'a').map('w2', 'b');

  test('a worker that is idle while a reduce task waits is reported', () => {
    const run = mapAll().reduce('w1', 'the', 2);
    // The limit is 390 ms: 350 ms, plus 20 ms to fetch each of the two map outputs.
    run.waitUntil(380);
    expect(run.brokenRequestedRules).not.toContain('shares-reduce-tasks');
    run.waitUntil(400);
    expect(run.brokenRequestedRules).toContain('shares-reduce-tasks');
  });

  test('a worker that commits an output with no keys is not idle', () => {
    const run = new HandWrittenJob({ a: 'the' }).map('w1', 'a', 3).at(300);
    run.beginMap('w2', 'a', 3);
    run.commit('w1', 'out-1', '').waitUntil(600);
    expect(run.brokenRequestedRules).not.toContain('shares-reduce-tasks');
  });

  test('a worker may be idle once every reduce task has started', () => {
    const run = mapAll().reduce('w1', 'the', 2).reduce('w1', 'cat', 1);
    run.waitUntil(400);
    expect(run.brokenRequestedRules).not.toContain('shares-reduce-tasks');
  });
});

describe('keeps-completed-work', () => {
  /** Maps file a, restarts the coordinator at `time`, and then maps the file again. */
  const restartAfter = (time: number): HandWrittenJob => {
    const run = new HandWrittenJob().map('w1', 'a');
    run.beginMap('w2', 'b');
    run.at(time).crash('coordinator').start('coordinator');
    return run.probe('coordinator', 'workers', ['w1', 'w2']).map('w2', 'a');
  };

  test('rerunning a map task that the coordinator had time to record is reported', () => {
    expect(restartAfter(600).brokenRules).toEqual(['keeps-completed-work']);
  });

  test('a task that ended right before the crash may be repeated', () => {
    expect(restartAfter(100).brokenRules).toEqual([]);
  });

  test('a task that was assigned before the previous restart may be repeated', () => {
    const run = new HandWrittenJob();
    const restart = () =>
      run.crash('coordinator').start('coordinator').probe('coordinator', 'workers', ['w1', 'w2']);
    const attempt = run.beginMap('w1', 'a');
    run.at(10);
    restart().probe('w1', 'mapped', { run: attempt, input: 'a' }).at(900);
    expect(restart().map('w2', 'a').brokenRules).toEqual([]);
  });

  test.each([
    ['w1', []],
    ['w2', ['keeps-completed-work']],
  ])('if w1 mapped the file and %s also crashes, a rerun violates %j', (victim, rules) => {
    const run = new HandWrittenJob().map('w1', 'a').map('w2', 'b').at(600);
    for (const node of ['coordinator', victim]) run.crash(node).start(node);
    run.probe('coordinator', 'workers', ['w1', 'w2']).map('w2', 'a');
    expect(run.brokenRules).toEqual(rules);
  });
});

describe('finishes', () => {
  test('a job that never ends is reported with what it waits for', () => {
    const run = new HandWrittenJob().map('w1', 'a');
    run.beginMap('w2', 'b');
    run.crash('w2').calm();
    expect(run.waitUntil(60_000)).toEqual(['finishes']);
    const finishes = run.violations.find(({ rule }) => rule === 'finishes');
    expect(finishes?.text).toMatch(/began at 0 ms\. w2 started mapping b and crashed/);
  });

  test.each([
    ['both workers are usable', (run) => run.calm(), 130_000],
    ['w2 is down', (run) => run.crash('w2').calm(), 150_000],
    ['w2 came back later', (run) => run.crash('w2').calm().at(9).start('w2'), 150_000],
    ['w2 is cut off from the coordinator', (run) => run.calm().lose('w2', 'coordinator'), 150_000],
  ])('a long job gets the time that its usable workers need: %s', (_name, harm, deadline) => {
    // The only map task takes 20 s.
    const run = harm(new HandWrittenJob({ a: ' '.repeat(40_000) }));
    expect(run.waitUntil(deadline - 1)).not.toContain('finishes');
    expect(run.waitUntil(deadline + 1)).toContain('finishes');
  });

  test("output that would be empty isn't said to exist", () => {
    const explain = (run: HandWrittenJob): string | undefined => {
      run.calm().waitUntil(60_000);
      return run.violations.find(({ rule }) => rule === 'finishes')?.text;
    };
    const start = () => new HandWrittenJob({}, { forgivesForm: true });
    expect(explain(start())).toContain('No output file has been written');
    expect(explain(start().commit('w1', 'out-0', ''))).toContain('All output files that need any');
  });

  test('a worker that has reduced its keys and never commits them is named', () => {
    const run = reduced().commit('w1', 'out-0', 'the 3\n').calm();
    run.waitUntil(60_000);
    const finishes = run.violations.find(({ rule }) => rule === 'finishes');
    expect(finishes?.text).toMatch(
      /w2 had reduced every key of out-1 by 0 ms, but has not written/,
    );
  });
});

describe('parallel-speed and backs-up-stragglers', () => {
  test('a job that takes much longer than its tasks is reported', () => {
    const run = reduced().commit('w1', 'out-0', 'the 3\n');
    run.waitUntil(10_000);
    expect(run.brokenRequestedRules).toEqual(['parallel-speed', 'backs-up-stragglers']);
  });

  const BOTH = ['parallel-speed', 'backs-up-stragglers'];
  const slow = (run, node) => run.begin({ kind: 'slow-node', node, factor: 50 });

  test.each([
    ['a worker is slow', (run) => slow(run, 'w1'), ['backs-up-stragglers']],
    ['it is slow again', (run) => slow(slow(run, 'w1'), 'w1'), ['backs-up-stragglers']],
    ['two workers are slow', (run) => slow(slow(run, 'w1'), 'w2'), []],
    ['the coordinator is slow', (run) => slow(run, 'coordinator'), []],
    ['another worker crashes', (run) => slow(run, 'w1').crash('w2'), []],
    ['a message is lost', (run) => slow(run, 'w1').lose('w2', 'w1'), []],
    [
      'a duplicate is held back',
      (run) => run.emit({ type: 'hold', id: 1, from: 'w1', to: 'w2' }),
      BOTH,
    ],
    ['the program floods a node', (run) => run.lose('w2', 'w1', 'queue-full'), BOTH],
    ['the program sends to nobody', (run) => run.lose('w2', 'w9', 'no-such-node'), BOTH],
  ])('a limit applies only under its own conditions: %s', (_name, disturb, rules) => {
    const run = disturb(reduced().commit('w1', 'out-0', 'the 3\n'));
    run.waitUntil(10_000);
    expect(run.brokenRequestedRules).toEqual(rules);
  });

  test('the report says so if all output existed before the deadline', () => {
    const run = reduced().commit('w1', 'out-0', 'the 3\n').at(20).commit('w2', 'out-1', 'cat 1\n');
    run.at(40).commit('w2', 'out-0', 'the 3\n').waitUntil(10_000);
    expect(run.violations.at(-1)?.text).toMatch(/All output files have existed since 20 ms/);
  });
});

describe('lines that are almost right', () => {
  test('a line for a key that no map task emits is reported', () => {
    const run = reduced().commit('w1', 'out-0', 'the 3\nundefined 1\n');
    expect(run.brokenRules).toEqual(['same-as-sequential']);
  });

  test('the last line needs no line break, but must still come from `reduce`', () => {
    expect(reduced().commit('w1', 'out-0', 'the 3').brokenRules).toEqual([]);
    const mapped = new HandWrittenJob().map('w1', 'a').map('w2', 'b');
    expect(mapped.commit('w1', 'out-0', 'the 3').brokenRules).toEqual(['runs-the-job']);
  });
});

describe('a report on a worker that has restarted', () => {
  const mapped = (): HandWrittenJob => new HandWrittenJob().map('w1', 'a').map('w2', 'b');
  const restart = (run: HandWrittenJob): HandWrittenJob =>
    run.at(10).crash('w1').at(20).start('w1');

  test('does not add up the keys that it reduced before and after the crash', () => {
    const begun = (): HandWrittenJob => new HandWrittenJob({ a: 'the and' }).reduce('w1', 'the', 1);
    const getReport = (run: HandWrittenJob): string | undefined =>
      restart(run).reduce('w1', 'and', 1).returnFinished().violations[0]?.text;
    expect(getReport(begun())).toContain('no worker has reduced all its keys');
    expect(getReport(begun().reduce('w1', 'and', 1))).toContain('by 0 ms, but crashed');
  });

  test('does not blame a message that was lost before the crash', () => {
    const run = restart(mapped().lose('w1', 'w2')).map('w1', 'a');
    run.reduce('w1', 'the', 1).commit('w1', 'out-0', 'the 2\n');
    expect(run.brokenRules).toEqual(['no-pair-lost']);
    expect(run.violations[0]?.text).not.toContain('was lost');
  });

  test.each([
    ['the 4\n', 'no-pair-twice', 'w1 reduced 3 before its restart.'],
    ['', 'no-pair-lost', 'w1 reduced 0.'],
  ])('cites an earlier count only if the file has a line for the key: %j', (text, rule, count) => {
    const run = restart(mapped().reduce('w1', 'the', 3)).commit('w1', 'out-0', text);
    expect(run.brokenRules).toEqual([rule]);
    expect(run.violations[0]?.text).toContain(count);
  });

  test('does not say that an interrupted write is in progress', () => {
    const run = restart(reduced().beginWrite('w1', 'the')).commit('w1', 'out-0', 'the', ['w1']);
    expect(run.brokenRules).toEqual(['output-is-whole']);
    expect(run.violations[0]?.text).toContain('a crash had interrupted one of its own writes');
  });

  test('does not say that it idled if the crash interrupted a task', () => {
    const run = new HandWrittenJob();
    run.beginMap('w1', 'b');
    expect(restart(run).calm().waitUntil(60_000)).toEqual(['finishes']);
    const rows = run.violations.at(-1)?.proof.filter(({ node }) => node === 'w1');
    expect(rows).toMatchObject([{ at: 20, text: 'restarts, then idles' }]);
  });
});
