/** Calls and requests of clients, as the rules remember them. */
import type { EventOf, Millis, NodeId } from '#harness';
import type { ClientRequestArgs, Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import { formatOperation, formatValue } from '../../story/labels.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';

/** The same text for equal operations, whatever fields a program adds to them. */
export function identifyOperation(operation: Operation): string {
  const { op, key } = operation;
  if (operation.op === 'get') return JSON.stringify([op, key]);
  const expected = operation.op === 'cas' ? [operation.expected] : [];
  return JSON.stringify([op, key, operation.value, ...expected]);
}

/** Whether an operation that found `answer` has put another value in its place. */
export function isChange(operation: Operation, answer: Value): boolean {
  if (operation.op === 'get') return false;
  if (operation.op === 'append') return answer === null || operation.value !== '';
  if (operation.op === 'cas' && answer !== operation.expected) return false;
  return operation.value !== answer;
}

/** An operation that a story asked for, through a clerk or with a single request. */
export type StoreCall = {
  readonly client: NodeId;
  readonly life: number;
  readonly operation: Operation;
  readonly at: Millis;
  readonly within: Millis;
  /** The clerk of a call, by its number on the client; undefined for a single request. */
  readonly clerk: number | undefined;
  /**
   * The clerk was called again before this call had ended. No story does that, but a run that was
   * shortened may. The servers have forgotten this call then, so it may never be answered.
   */
  isInterrupted: boolean;
  /** The server that a single request went to; undefined for a call of a clerk. */
  readonly askedServer: NodeId | undefined;
  /** D3: the answer may be old. */
  readonly isSessionRead: boolean;
  /** Its place in the order of events: two that have one time have an order too. */
  readonly order: number;
  /** Infinity while it is open, and if nobody knows whether it took effect. */
  endOrder: number;
  endedAt: Millis | undefined;
  status: string | undefined;
  answer: Value | undefined;
  /** The event that answered it, or else the one that began it. */
  event?: EventOf<'invoke' | 'return'>;
  readonly invoked: EventOf<'invoke'>;
  returned?: EventOf<'return'>;
  /** The client's own time when it began: see `awakeTime`. */
  readonly awakeBefore: Millis;
};

export const isOfSameClerk = (one: StoreCall, other: StoreCall): boolean =>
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

/** A proof row for the end of a call that has returned. */
export const returnedProof = (call: StoreCall, text: string): Evidence =>
  cite(call.returned ?? call.invoked, text);

/** A proof row that shows when a call began and what it returned. */
export function answeredProof(call: StoreCall): Evidence {
  const { operation, answer, at } = call;
  const name = formatOperation(operation);
  return answer === undefined
    ? cite(call.invoked, `calls ${name}; its outcome is unknown`)
    : returnedProof(call, `${name}, called at ${formatMs(at)}, found ${formatValue(answer)}`);
}
