import { describe, expect, test } from 'vitest';
import { okOutcome, HandWrittenBankRun } from './hand-written-run.ts';

/** Sends a request for m1 every 500 ms until the given time. */
const retryUntil = (run: HandWrittenBankRun, until: number): HandWrittenBankRun => {
  for (let at = run.now + 500; at <= until; at += 500) run.at(at).request('m1');
  return run.at(until);
};

describe('intent-before-request', () => {
  test('reports a request sent before its intent was saved', () => {
    const run = new HandWrittenBankRun().intend('c1', 'm1');
    run.request('m1');
    expect(run.brokenRules).toEqual(['intent-before-request']);
  });

  test('accepts a request after a restart if the interrupted save reached the disk', () => {
    const run = new HandWrittenBankRun().intend('c1', 'm1');
    run.emit({ type: 'torn', node: 'c1', life: 1, save: 0, cells: { memory: ['m1'] }, kept: true });
    run.crash('c1').start('c1').request('m1');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('intent-is-kept', () => {
  test('reports an intent that is not executed after four seconds of calm', () => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').crash('c1').start('c1').calm();
    expect(retryUntil(run, 4002).brokenRules).toEqual(['intent-is-kept']);
  });

  test('requires a forgotten intent to be executed anyway', () => {
    const dropped = new HandWrittenBankRun().intendAndSave('c1', 'm1').forget('m1').calm();
    expect(dropped.finishAt(9000)).toEqual(['intent-is-kept']);
    const made = new HandWrittenBankRun()
      .intendAndSave('c1', 'm1')
      .forget('m1')
      .crash('c1')
      .start('c1')
      .calm();
    made.answerCall('m1');
    expect(made.finishAt(9000)).toEqual([]);
  });

  test('does not report an intent that was executed, or was never accepted', () => {
    const done = new HandWrittenBankRun().intendAndSave('c1', 'm1').calm();
    done.answerCall('m1');
    expect(done.finishAt(9000)).toEqual([]);
    expect(
      new HandWrittenBankRun().intend('c1', 'm1').crash('c1').start('c1').calm().finishAt(9000),
    ).toEqual([]);
  });

  test('reports an intent lost in a restart, but leaves stalled retries to keeps-trying', () => {
    const run = new HandWrittenBankRun()
      .intendAndSave('c1', 'm1')
      .at(10)
      .crash('c1')
      .at(100)
      .start('c1');
    expect(run.at(2200).brokenRules).toEqual(['intent-is-kept']);
    const asked = new HandWrittenBankRun()
      .intendAndSave('c1', 'm1')
      .at(10)
      .crash('c1')
      .at(100)
      .start('c1');
    asked.request('m1');
    expect(asked.at(2200).brokenRules).toEqual(['keeps-trying']);
  });
});

describe('quiet-after-end for intents', () => {
  const forgotten = (): HandWrittenBankRun => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').forget('m1');
    run.answerCall('m1');
    return run.crash('c1').start('c1').calm();
  };

  test('retrying a forgotten intent after its reply has arrived is a violation', () => {
    const run = forgotten();
    run.deliver(run.reply('m1', { receipt: 1, balance: 10 }));
    expect(retryUntil(run, 5000).brokenRules).toEqual(['quiet-after-end']);
  });

  test('a restarted client may retry until a reply arrives, however slow the server is', () => {
    expect(retryUntil(forgotten(), 5000).finishAt(9000)).toEqual([]);
  });
});

describe('outcome-is-kept', () => {
  const runTwoOutcomes = (): {
    run: HandWrittenBankRun;
    value: ReturnType<HandWrittenBankRun['answerCall']>;
  } => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').askOutcome('m1');
    const value = run.answerCall('m1');
    run.returnKnownOutcome('m1', okOutcome(value)).crash('c1').start('c1');
    return { run, value };
  };

  test('reports a different outcome after a restart', () => {
    const { run } = runTwoOutcomes();
    expect(
      run.askOutcome('m1').returnKnownOutcome('m1', okOutcome({ receipt: 9, balance: 9 }))
        .brokenRules,
    ).toContain('outcome-is-kept');
  });

  test('requires the client to repeat an outcome even while the server is down', () => {
    const { run } = runTwoOutcomes();
    expect(run.crash('bank').askOutcome('m1').at(1100).brokenRules).toEqual(['outcome-is-kept']);
  });

  test('accepts the same outcome after every restart', () => {
    const { run, value } = runTwoOutcomes();
    expect(
      run
        .askOutcome('m1')
        .returnKnownOutcome('m1', okOutcome(value))
        .crash('c1')
        .start('c1')
        .askOutcome('m1')
        .returnKnownOutcome('m1', okOutcome(value))
        .finishAt(9000),
    ).toEqual([]);
  });

  test('rejects `unknown` as the outcome of an intent', () => {
    const run = new HandWrittenBankRun()
      .intendAndSave('c1', 'm1')
      .askOutcome('m1')
      .returnKnownOutcome('m1', { status: 'unknown' });
    expect(run.brokenRules).toEqual(['honest-outcome']);
  });

  test('requires `outcome` to return eventually', () => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').askOutcome('m1').calm();
    run.answerCall('m1');
    expect(run.at(4002).brokenRules).toEqual(['answers-eventually']);
  });
});

describe('quiet-after-end', () => {
  test('reports a finished and forgotten intent that is retried after a restart', () => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').askOutcome('m1');
    run
      .returnKnownOutcome('m1', okOutcome(run.answerCall('m1')))
      .forget('m1')
      .crash('c1')
      .start('c1')
      .request('m1');
    expect(run.brokenRules).toEqual(['quiet-after-end']);
  });
});

describe('bounds-client-memory', () => {
  const forgotten = (memory: number): HandWrittenBankRun => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').calm();
    run.answerCall('m1');
    return run.save('c1', { memory: 'x'.repeat(memory) }).forget('m1');
  };

  test('reports a memory cell that stays large for four seconds', () => {
    expect(forgotten(3000).at(9000).brokenRules).toEqual(['bounds-client-memory']);
  });

  const large = 'x'.repeat(5000);

  test('allows for a forgotten intent that waits for a different server', () => {
    const run = new HandWrittenBankRun().intend('c1', 'm2', { to: 'nobody', args: { large } });
    run.save('c1', { memory: large }).returnIntend('m2').forget('m2');
    run
      .intend('c1', 'm1')
      .save('c1', { memory: [large] })
      .returnIntend('m1')
      .calm();
    run.answerCall('m1');
    expect(run.forget('m1').finishAt(9000)).toEqual([]);
  });

  test("allows for an outcome that the application hasn't asked for yet", () => {
    const run = forgotten(0).intendAndSave('c1', 'm2').intendAndSave('c1', 'm3');
    run.answerCall('m3');
    run.deliver(run.request('m2'));
    run.runStep('m2', large, 3).saveBooks(run.booksAfterDeposit('m2'));
    run.deliver(run.reply('m2', large)).save('c1', { memory: large });
    expect(run.forget('m3').finishAt(9000)).toEqual([]);
  });

  test('accepts a memory cell that shrinks in time', () => {
    expect(
      forgotten(3000)
        .at(2000)
        .save('c1', { memory: 'x'.repeat(2000) })
        .finishAt(9000),
    ).toEqual([]);
  });
});
