import { describe, expect, test } from 'vitest';
import { okOutcome, HandWrittenBankRun } from './hand-written-run.ts';

/** Sends a request for m1 every 500 ms until the given time. */
const trying = (run: HandWrittenBankRun, until: number): HandWrittenBankRun => {
  for (let at = run.now + 500; at <= until; at += 500) run.at(at).request('m1');
  return run.at(until);
};

describe('intent-before-request', () => {
  test('a request that leaves before anything was saved is told', () => {
    const run = new HandWrittenBankRun().intend('c1', 'm1');
    run.request('m1');
    expect(run.brokenRules).toEqual(['intent-before-request']);
  });

  test('a request that the next life sends, after a torn save that was kept, is right', () => {
    const run = new HandWrittenBankRun().intend('c1', 'm1');
    run.emit({ type: 'torn', node: 'c1', life: 1, save: 0, cells: { memory: ['m1'] }, kept: true });
    run.crash('c1').start('c1').request('m1');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('intent-is-kept', () => {
  test('an intent that four seconds of calm leave undone is told', () => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').crash('c1').start('c1').calm();
    expect(trying(run, 4002).brokenRules).toEqual(['intent-is-kept']);
  });

  test('an intent that was forgotten before it was done is owed still', () => {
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

  test('an intent that was done, or never promised, is not', () => {
    const done = new HandWrittenBankRun().intendAndSave('c1', 'm1').calm();
    done.answerCall('m1');
    expect(done.finishAt(9000)).toEqual([]);
    expect(
      new HandWrittenBankRun().intend('c1', 'm1').crash('c1').start('c1').calm().finishAt(9000),
    ).toEqual([]);
  });

  test('a life that forgets an intent breaks this rule; one that falls silent, another', () => {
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

describe('quiet-after-end, of intents', () => {
  const forgotten = (): HandWrittenBankRun => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').forget('m1');
    run.answerCall('m1');
    return run.crash('c1').start('c1').calm();
  };

  test('retrying a forgotten intent after its reply has arrived is a violation', () => {
    const run = forgotten();
    run.deliver(run.reply('m1', { receipt: 1, balance: 10 }));
    expect(trying(run, 5000).brokenRules).toEqual(['quiet-after-end']);
  });

  test('a restarted client may retry until a reply arrives, however slow the server is', () => {
    expect(trying(forgotten(), 5000).finishAt(9000)).toEqual([]);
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

  test('another outcome in another life is told', () => {
    const { run } = runTwoOutcomes();
    expect(
      run.askOutcome('m1').returnKnownOutcome('m1', okOutcome({ receipt: 9, balance: 9 }))
        .brokenRules,
    ).toContain('outcome-is-kept');
  });

  test('an outcome that is not told again is told, though the server is down', () => {
    const { run } = runTwoOutcomes();
    expect(run.crash('bank').askOutcome('m1').at(1100).brokenRules).toEqual(['outcome-is-kept']);
  });

  test('the same outcome, in every life, is right', () => {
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

  test('unknown is no outcome of an intent', () => {
    const run = new HandWrittenBankRun()
      .intendAndSave('c1', 'm1')
      .askOutcome('m1')
      .returnKnownOutcome('m1', { status: 'unknown' });
    expect(run.brokenRules).toEqual(['honest-outcome']);
  });

  test('an outcome that was asked for is told in the end', () => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1').askOutcome('m1').calm();
    run.answerCall('m1');
    expect(run.at(4002).brokenRules).toEqual(['answers-eventually']);
  });
});

describe('quiet-after-end', () => {
  test('a forgotten intent that a new life asks for again is told', () => {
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

  test('a memory that stays large for four seconds is told', () => {
    expect(forgotten(3000).at(9000).brokenRules).toEqual(['bounds-client-memory']);
  });

  test('a memory that is small in the end is right', () => {
    expect(
      forgotten(3000)
        .at(2000)
        .save('c1', { memory: 'x'.repeat(2000) })
        .finishAt(9000),
    ).toEqual([]);
  });
});
