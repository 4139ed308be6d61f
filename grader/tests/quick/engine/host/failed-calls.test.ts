import { expect, test } from 'vitest';
import type { Plain } from '#harness';
import { FailedCalls } from '../../../../engine/host/probes/failed-calls.ts';
import { stallLines } from '../../../../formats/text/stall-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { loadKit } from '../../../../labs/run-scenario.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

test('a flood of timeouts hides neither a refusal nor a late reply', async () => {
  const calls = new FailedCalls(await loadKit('lab5'));
  let call = 0;
  const send = (method: string, reply?: Plain, late = false): void => {
    const way = { at: ++call, life: 1, id: call, number: 0, bytes: 1, copy: 0, delivery: 0 };
    const request = { kind: 'rpc', method, call, args: null };
    calls.observe({ ...way, type: 'send', node: 'k1', to: 's1', message: request });
    if (late) calls.closeCall(call);
    const message = { kind: 'rpc-reply', method, call, reply: reply ?? null };
    const arrival = { ...way, type: 'deliver', node: 'k1', from: 's1', message } as const;
    if (reply) calls.observe(late ? { ...arrival, late } : arrival);
    calls.closeCall(call);
  };
  send('Write', { status: 'session-expired' });
  send('Read', { status: 'ok' });
  send('Slow', { status: 'ok' }, true);
  for (const method of 'AABBCCDDD') send(method);
  const found = calls.finish(
    () => [],
    () => false,
  );
  expect(stallLines(found, style).filter((line) => !line.startsWith('      '))).toEqual([
    '  Calls that failed (4 more not shown):',
    '    "Slow null" from k1 to s1 timed out before the reply arrived',
    '    "Write null" from k1 to s1 got the reply "session-expired"',
    '    3 D calls from k1 to s1 timed out',
    '    2 C calls from k1 to s1 timed out',
  ]);
});
