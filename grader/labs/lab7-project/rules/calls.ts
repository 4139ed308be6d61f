/** Types and formatting for what Lab 7's rules observe: client calls and claimed faults. */
import type { EventOf, Plain } from '#harness';
import type { Fault } from '../../../../labs/lab7-project/types.ts';
import type { Evidence } from '../../../kit/monitor.ts';
import { citeCall, quote, type RecordedCall } from '../../../kit/calls/call-history.ts';

export { describeCall, quote } from '../../../kit/calls/call-history.ts';

/** The probe that records a server's claimed faults each time it starts. */
export const CLAIM = 'claim';
export type ClaimProbe = { readonly survives: readonly Fault[]; readonly servers: number };

/** Returns the value that a call tries to write or propose. */
export const findWritten = ({ method, args }: EventOf<'invoke'>): Plain | undefined =>
  method === 'get' ? undefined : args.at(-1);

export const describeAnswer = (method: string, value: Plain): string =>
  method === 'put' ? 'done' : quote(value);

export const proveCall = (call: Pick<RecordedCall, 'asked' | 'answered'>): Evidence[] =>
  citeCall(call, ({ method, value, isVoid }) =>
    isVoid && method !== 'put' ? 'undefined' : describeAnswer(method, value),
  );
