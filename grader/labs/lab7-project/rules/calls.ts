/** Types and formatting for what Lab 7's rules observe: client calls and claimed faults. */
import { shorten, type EventOf, type Plain } from '#harness';
import type { Fault } from '../../../../labs/lab7-project/types.ts';
import type { Evidence } from '../../../kit/monitor.ts';
import { cite } from '../../../kit/values.ts';

/** The probe that records a server's claimed faults each time it starts. */
export const CLAIM = 'claim';
export type ClaimProbe = { readonly survives: readonly Fault[]; readonly servers: number };

export type Call = {
  readonly asked: EventOf<'invoke'>;
  /** `begin` and `end` are sequence numbers, because events may have the same timestamp. */
  readonly begin: number;
  end: number;
  answered?: EventOf<'return'>;
};

/** Returns the value that a call tries to write or propose. */
export const findWritten = ({ method, args }: EventOf<'invoke'>): Plain | undefined =>
  method === 'get' ? undefined : args.at(-1);

const MAX_QUOTED = 30;

/** Quotes a value. Long strings keep both ends, since keys may differ only at the end. */
export function quote(value: Plain): string {
  if (typeof value !== 'string') return shorten(value);
  const isLong = value.length > MAX_QUOTED;
  return JSON.stringify(isLong ? `${value.slice(0, 12)}…${value.slice(-8)}` : value);
}

export const describeCall = (method: string, args: readonly Plain[]): string =>
  `${method}(${args.map(quote).join(', ')})`;

export const describeAnswer = (method: string, value: Plain): string =>
  method === 'put' ? 'done' : quote(value);

export function proveCall({ asked, answered }: Pick<Call, 'asked' | 'answered'>): Evidence[] {
  const { method, args } = asked;
  const call = describeCall(method, args);
  const answer = answered && `${call} → ${describeAnswer(method, answered.value)}`;
  return [
    cite(asked, `a client calls ${call}`),
    ...(answered && answer ? [cite(answered, answer)] : []),
  ];
}
