import { describe, expect, test } from 'vitest';
import * as types from '../../../../labs/lab1-rpc/types.ts';
import * as wire from './wire.ts';
import { HandWrittenBankRun } from './hand-written-run.ts';

const request = { kind: 'request', id: 'r1', method: 'deposit', args: { memo: 'm1' } };
const reply = { kind: 'reply', id: 'r1', result: { status: 'ok', value: null } };
const refusal = { ...reply, result: { status: 'refused', reason: 'no-such-method' } };

const right = [
  request,
  { ...request, extra: [1] },
  { ...request, seal: 'x' },
  reply,
  refusal,
  { kind: 'note', extra: 0 },
];
const wrong: readonly (readonly [unknown, string])[] = [
  [null, 'message'],
  ['request', 'message'],
  [{ ...request, kind: 'Request' }, 'message.kind'],
  [{ ...request, id: 7 }, 'message.id'],
  [{ ...request, id: 'x'.repeat(129) }, 'message.id'],
  [{ kind: 'request', id: 'r1', args: {} }, 'message.method'],
  [{ kind: 'request', id: 'r1', method: 'deposit' }, 'message.args'],
  [{ kind: 'reply', id: 'r1' }, 'message.result'],
  [{ ...reply, result: { status: 'done' } }, 'message.result.status'],
  [{ ...reply, result: { status: 'ok' } }, 'message.result.value'],
  [{ ...reply, result: { status: 'refused', reason: 'tired' } }, 'message.result.reason'],
  [{ kind: 'note' }, 'message.extra'],
];

describe('wire-format', () => {
  test.each(right)('both the grader and types.ts accept %j', (message) => {
    expect(wire.findSchemaError(message)).toBeUndefined();
    expect(types.isMessage(message)).toBe(true);
  });

  test.each(wrong)('both the grader and types.ts reject %j', (message, path) => {
    expect(wire.findSchemaError(message)?.path).toBe(path);
    expect(types.isMessage(message)).toBe(false);
  });

  test('the constants match those in types.ts', () => {
    expect([wire.DEADLINE, wire.MAX_SILENCE, wire.MAX_SPAN]).toEqual([
      types.DEADLINE,
      types.MAX_SILENCE,
      types.MAX_SPAN,
    ]);
  });

  test('reports a malformed message, with the path of the invalid field', () => {
    const run = new HandWrittenBankRun();
    run.send('c1', 'bank', { kind: 'request', id: 'r1', method: 'deposit' });
    expect(run.brokenRules).toEqual(['wire-format']);
    expect(run.violations[0]?.text).toContain('message.args');
  });

  test('ignores malformed messages that the scenario forged', () => {
    const run = new HandWrittenBankRun();
    run.deliver(run.send('c1', 'bank', 'rubbish', true));
    expect(run.finishAt(9000)).toEqual([]);
  });
});
