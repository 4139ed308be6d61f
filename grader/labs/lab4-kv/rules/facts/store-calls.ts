/** The rules' records of client calls and requests. */
import type { EventOf, Millis, NodeId } from '#harness';
import type { ClientRequestArgs, Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import { formatOperation, formatValue } from '../../story/labels.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';

/** Returns a string that identifies an operation, ignoring any fields that the program added. */
export function identifyOperation(operation: Operation): string {
  const { op, key } = operation;
  if (operation.op === 'get') return JSON.stringify([op, key]);
  const expected = operation.op === 'cas' ? [operation.expected] : [];
  return JSON.stringify([op, key, operation.value, ...expected]);
}

/** Whether an operation changed its key's value. `answer` is the previous value. */
export function isChange(operation: Operation, answer: Value): boolean {
  if (operation.op === 'get') return false;
  if (operation.op === 'append') return answer === null || operation.value !== '';
  if (operation.op === 'cas' && answer !== operation.expected) return false;
  return operation.value !== answer;
}

/** An operation that a scenario started, either through a clerk or as a single request (`ask`). */
export type StoreCall = {
  readonly client: NodeId;
  readonly life: number;
  readonly operation: Operation;
  readonly at: Millis;
  readonly within: Millis;
  /** The clerk's index on its client, or undefined for a single request. */
  readonly clerk: number | undefined;
  /**
   * Whether the clerk started another call before this one ended. That only happens when a failing
   * run is being shrunk. Servers remember only a clerk's latest call, so this one may never be
   * answered.
   */
  isInterrupted: boolean;
  /** The server that a single request was sent to, or undefined for a clerk's call. */
  readonly askedServer: NodeId | undefined;
  /** Whether this is a session read (step D3), which may return stale data. */
  readonly isSessionRead: boolean;
  /** The position of the call's start in the trace. It orders events with equal timestamps. */
  readonly order: number;
  /** The position of the call's return in the trace, or Infinity unless it has returned `ok`. */
  endOrder: number;
  endedAt: Millis | undefined;
  status: string | undefined;
  answer: Value | undefined;
  /** The return event if the call succeeded, and otherwise the invoke event. */
  event?: EventOf<'invoke' | 'return'>;
  readonly invoked: EventOf<'invoke'>;
  returned?: EventOf<'return'>;
  /** The client's `awakeTime` when the call began. */
  readonly awakeBefore: Millis;
};

export const isFromSameClerk = (one: StoreCall, other: StoreCall): boolean =>
  one.client === other.client && one.life === other.life && one.clerk === other.clerk;

/** A request that a client has sent. */
export type SentRequest = ClientRequestArgs & {
  readonly call: number;
  readonly client: NodeId;
  readonly life: number;
  readonly server: NodeId;
  readonly at: Millis;
  readonly event: EventOf<'send'>;
};

export const describeCall = ({
  client,
  operation,
}: Pick<StoreCall, 'client' | 'operation'>): string => `${client}'s ${formatOperation(operation)}`;

export const calledProof = (call: StoreCall): Evidence =>
  cite(call.invoked, `calls ${formatOperation(call.operation)}`);

/** Cites a call's return event as evidence in a failure report. */
export const returnedProof = (call: StoreCall, text: string): Evidence =>
  cite(call.returned ?? call.invoked, text);

/** Cites a call as evidence in a failure report, showing when it began and what it returned. */
export function answeredProof(call: StoreCall): Evidence {
  const { operation, answer, at } = call;
  const name = formatOperation(operation);
  return answer === undefined
    ? cite(call.invoked, `calls ${name}; its outcome is unknown`)
    : returnedProof(call, `${name}, called at ${formatMs(at)}, found ${formatValue(answer)}`);
}
