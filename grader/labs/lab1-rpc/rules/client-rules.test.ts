import { describe, expect, test } from 'vitest';
import type { Violation } from '../../../kit/monitor.ts';
import { okOutcome, HandWrittenBankRun } from './hand-written-run.ts';

const refused = { status: 'refused', reason: 'no-such-method' };
const unknown = { status: 'unknown' };

describe('own-reply', () => {
  test('reports a call that returns the reply to a different call', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1').call('c1', 'm2');
    run.deliver(run.request('m1'));
    run.request('m2');
    const value = run.executeDeposit('m1');
    run.deliver(run.reply('m1', value)).returnOutcome('m2', okOutcome(value));
    expect(run.brokenRules).toEqual(['own-reply']);
    const [{ text, proof }] = run.violations as [Violation];
    expect(text).toMatch(/^deposit m2 of c1 returned .*, which didn't come from a reply/);
    expect(proof.map((one) => `${one.at} ${one.node}: ${one.text}`)).toEqual([
      '0 c1: sends deposit m2 to bank with ID r-m2',
      '1 c1: receives the reply to deposit m1, with ID r-m1',
      '1 c1: m2 returns {status:ok, value:{balance:10, receipt:1}}',
    ]);
  });

  test('accepts a late reply to an earlier attempt with a different ID', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    const first = run.request('m1', 'try-1');
    run.at(300).request('m1', 'try-2');
    run.deliver(first);
    const value = run.executeDeposit('m1');
    run.deliver(run.reply('m1', value, 'try-1')).returnOutcome('m1', okOutcome(value));
    expect(run.brokenRules).not.toContain('own-reply');
  });

  test('matches a reply by its value if two calls share an ID', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1').call('c1', 'm2');
    run.deliver(run.request('m1', 'x'));
    run.request('m2', 'x');
    const value = run.executeDeposit('m1');
    run.deliver(run.reply('m1', value, 'x')).returnOutcome('m1', okOutcome(value));
    expect(run.brokenRules).toEqual(['one-id-one-call']);
    run.returnOutcome('m2', okOutcome(value));
    expect(run.brokenRules).toContain('own-reply');
  });
});

describe('ends-by-deadline', () => {
  test('reports a call that is still pending after its deadline', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 1000 });
    run.request('m1');
    expect(run.at(1006).brokenRules).toEqual(['ends-by-deadline']);
  });

  test('allows a call to end late if its node was paused', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 1000 });
    run.request('m1');
    run.at(900).emit({ type: 'pause', node: 'c1' });
    run.at(1700).emit({ type: 'resume', node: 'c1' });
    run.returnOutcome('m1', unknown);
    expect(run.finishAt(9000)).toEqual([]);
  });

  test('ignores a call whose node has crashed', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 1000 });
    run.request('m1');
    run.at(900).crash('c1');
    expect(run.finishAt(9000)).toEqual([]);
  });
});

describe('honest-outcome', () => {
  test('reports `refused` if no refusal arrived', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run.request('m1');
    expect(run.at(10).returnOutcome('m1', refused).brokenRules).toEqual(['honest-outcome']);
  });

  test('reports `unknown` before the deadline', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 1000 });
    run.request('m1');
    expect(run.at(900).returnOutcome('m1', unknown).brokenRules).toEqual(['honest-outcome']);
  });

  test('reports `unknown` after a reply has arrived', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 1000 });
    run.answerCall('m1');
    expect(run.at(1000).returnOutcome('m1', unknown).brokenRules).toEqual(['honest-outcome']);
  });

  test.each([
    [{}, 3, []],
    [{}, 10, ['honest-outcome']],
    [{ roughDeadlines: true }, 10, []],
    [{ roughDeadlines: true }, 2100, ['honest-outcome']],
  ])('with %j, `unknown` %i ms after a reply violates %j', (options, ms, rules) => {
    const run = new HandWrittenBankRun(options).call('c1', 'm1', { within: 3000 });
    run.deliver(run.request('m1'));
    const reply = run.reply('m1', run.executeDeposit('m1'));
    run.at(3000 - ms).deliver(reply);
    const broken = run.at(3000).returnOutcome('m1', unknown).brokenRules;
    expect(broken.filter((rule) => rule === 'honest-outcome')).toEqual(rules);
  });

  test('accepts a real refusal, and `unknown` if the reply arrives exactly at the deadline', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { method: 'closeAccount' });
    run.call('c1', 'm2', { within: 1000 }).deliver(run.request('m1'));
    run.deliver(run.refuse('m1')).returnOutcome('m1', refused);
    run.deliver(run.request('m2'));
    const value = run.executeDeposit('m2');
    run.at(1000).deliver(run.reply('m2', value)).returnOutcome('m2', unknown);
    expect(run.finishAt(9000)).toEqual([]);
  });
});

describe('keeps-trying', () => {
  test('reports a client that sends nothing for more than two seconds', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run.request('m1');
    run.at(500).request('m1');
    expect(run.at(2510).brokenRules).toEqual(['keeps-trying']);
  });

  test('reports requests sent to the wrong server, and names that server', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run.request('m1', 'r', 'c2');
    run.at(1000).request('m1', 'r', 'c2');
    expect(run.at(2010).violations[0]?.text).toMatch(/ The call's requests went to c2\.$/);
  });

  test('reports a call that never sends a request', () => {
    expect(new HandWrittenBankRun().call('c1', 'm1').at(2010).brokenRules).toEqual([
      'keeps-trying',
    ]);
  });

  test('counts notes, allows a gap of exactly two seconds, and excludes time spent paused', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run.send('c1', 'bank', { kind: 'note', extra: 'hello' });
    run.at(2000).request('m1');
    run.at(3000).emit({ type: 'pause', node: 'c1' });
    run.at(6000).emit({ type: 'resume', node: 'c1' });
    run.at(6999).request('m1');
    run.at(8999).request('m1');
    run.at(10_000).returnOutcome('m1', unknown);
    expect(run.finishAt(20_000)).toEqual([]);
  });
});

describe('quiet-after-end', () => {
  test('reports a request sent after its call has ended', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run
      .returnOutcome('m1', okOutcome(run.answerCall('m1')))
      .at(300)
      .request('m1');
    expect(run.brokenRules).toEqual(['quiet-after-end']);
  });

  test('allows notes, and requests for other calls, after a call has ended', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1').call('c1', 'm2');
    run
      .returnOutcome('m1', okOutcome(run.answerCall('m1')))
      .at(300)
      .send('c1', 'bank', { kind: 'note', extra: ['done', 'r-m1'] });
    run.returnOutcome('m2', okOutcome(run.answerCall('m2')));
    expect(run.finishAt(9000)).toEqual([]);
  });
});

describe('answers-eventually', () => {
  const askAgain = (run: HandWrittenBankRun, until: number): HandWrittenBankRun => {
    for (let at = 1000; at <= until; at += 1000) run.at(at).request('m1');
    return run;
  };

  test('reports a call that is still pending after four seconds of calm', () => {
    const run = askAgain(new HandWrittenBankRun().call('c1', 'm1'), 2000).calm();
    expect(askAgain(run, 5999 - 999).brokenRules).toEqual([]);
    expect(askAgain(run, 6000).brokenRules).toEqual(['answers-eventually']);
  });

  const blame = (run: HandWrittenBankRun): readonly [string, string] => {
    const [{ node, text }] = run.violations as [Violation];
    return [node, text];
  };

  test('blames the server if requests reached it, and otherwise the client', () => {
    const silent = new HandWrittenBankRun().call('c1', 'm1').calm();
    for (const at of [1000, 2000, 3000]) silent.at(at).deliver(silent.request('m1'));
    silent.finishAt(4000);
    expect(blame(silent)).toEqual([
      'bank',
      'deposit m1 of c1 is still pending after 4000 ms of calm. In that time, bank ' +
        "received 3 requests for it and didn't reply.",
    ]);
    expect(silent.violations[0]?.proof[1]?.at).toBe(3000);
    expect(blame(askAgain(new HandWrittenBankRun().call('c1', 'm1').calm(), 4000))[0]).toBe('c1');
  });

  test('blames a client that keeps retrying after its reply has arrived', () => {
    const deaf = new HandWrittenBankRun().call('c1', 'm1');
    deaf.answerCall('m1');
    deaf.at(1000).calm();
    for (const at of [2000, 3000]) deaf.at(at).deliver(deaf.request('m1'));
    deaf.finishAt(5000);
    expect(blame(deaf)[0]).toBe('c1');
  });

  test('requires no answer during a server outage, a fault or message loss', () => {
    const down = new HandWrittenBankRun().crash('bank').call('c1', 'm1').calm();
    expect(askAgain(down, 9000).brokenRules).toEqual([]);
    const fault = {
      type: 'fault',
      id: 'f',
      kind: 'crash',
      text: '',
      phase: 'begin',
      nodes: ['c2'],
    } as const;
    expect(
      askAgain(new HandWrittenBankRun().call('c1', 'm1').calm().emit(fault), 9000).brokenRules,
    ).toEqual([]);
    const lossy = askAgain(new HandWrittenBankRun().call('c1', 'm1').calm(), 2000);
    lossy.emit({ type: 'drop', id: 1, from: 'c1', to: 'bank', why: 'loss' });
    expect(askAgain(lossy, 5000).brokenRules).toEqual([]);
  });
});

describe('many clients retrying at once', () => {
  const crowd = (pauses: (i: number) => readonly number[]): readonly string[] => {
    const run = new HandWrittenBankRun({ silenceUntil: 9000 });
    const tries = Array.from({ length: 20 }, (_, i) => {
      run.call('c1', `m${i}`, { client: i });
      let at = 0;
      return [0, ...pauses(i)].map((pause) => ({ at: (at += pause), memo: `m${i}` }));
    });
    for (const { at, memo } of tries.flat().toSorted((a, b) => a.at - b.at))
      run.at(at).request(memo);
    return run.at(9001).brokenRules;
  };

  test('backs-off: reports constant pauses, and too many retries', () => {
    expect(crowd((i) => Array.from({ length: 16 }, () => 450 + 5 * i))).toEqual(['backs-off']);
    const many = Array.from({ length: 41 }, (_, n) => 20 * 1.1 ** n);
    expect(crowd((i) => many.map((pause) => Math.min(pause * (1 + i / 100), 400)))).toContain(
      'backs-off',
    );
  });

  test('adds-jitter: reports backoff without jitter', () => {
    expect(crowd(() => [100, 200, 400, 800, 1600, 1900, 1900, 1900])).toEqual(['adds-jitter']);
  });

  test('accepts backoff with a little jitter', () => {
    expect(
      crowd((i) =>
        [100, 200, 400, 800, 1600, 1900, 1900, 1900].map((pause) => pause * (0.8 + i / 100)),
      ),
    ).toEqual([]);
  });
});

describe.each([false, true])('a report, when the client has restarted: %s', (hasRestarted) => {
  test('cites the deadline of another call only if its timer could still fire', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 1000 });
    if (hasRestarted) run.crash('c1').start('c1');
    run.call('c1', 'm2').at(1000).returnOutcome('m2', unknown);
    expect(run.brokenRules).toEqual(['honest-outcome']);
    const rows = run.violations[0]?.proof ?? [];
    expect(rows.some(({ text }) => text.includes('a different call'))).toBe(!hasRestarted);
  });

  test("cites another call's reply only if the client could still have it", () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    const value = run.answerCall('m1');
    if (hasRestarted) run.crash('c1').start('c1');
    run.call('c1', 'm2').returnOutcome('m2', okOutcome(value));
    expect(run.brokenRules).toEqual(['own-reply']);
    const rows = run.violations[0]?.proof ?? [];
    expect(rows.some(({ text }) => text.includes('reply to deposit m1'))).toBe(!hasRestarted);
  });
});
