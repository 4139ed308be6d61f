/** Detects concurrent calls on one Lab 4 clerk by watching its requests to the directory. */
import type { EventOf, Millis, NodeId } from '#harness';
import { formatOperation, parseClientRequest } from '#kit/lab4';
import type { Operation } from '#lab4';
import { cite } from '../../../../kit/values.ts';
import type { Stall } from '../progress/stalls.ts';

type SentCall = {
  readonly number: number;
  readonly operation: Operation;
  readonly event: EventOf<'send'>;
};

/**
 * How many retries of a superseded call count as an overlap. A correct clerk may still send one or
 * two requests for a call that has ended.
 */
const MIN_REPEATS = 3;
/** An overlap older than this is unlikely to be the cause of a current stall. */
const MAX_AGE: Millis = 3000;

export class OverlappingCalls {
  /** Each session's latest call, by client ID. */
  readonly #newest = new Map<string, SentCall>();
  /** For each superseded call, the call that superseded it and the number of retries since. */
  readonly #overtaken = new Map<string, { readonly by: SentCall; count: number }>();
  #last: { readonly stall: Stall; readonly at: Millis } | undefined;

  /** Records a request to the directory. */
  observe(event: EventOf<'send'>): void {
    const { node, message, at } = event;
    const { session, operation } = parseClientRequest(message)?.args ?? {};
    if (!session || !operation) return;
    const call = { number: session.sequenceNum, operation, event };
    const newest = this.#newest.get(session.clientId);
    if (!newest || call.number > newest.number)
      return void this.#newest.set(session.clientId, call);
    if (call.number === newest.number) return;
    const id = `${session.clientId} ${call.number}`;
    const overtaken = this.#overtaken.get(id) ?? { by: newest, count: 0 };
    this.#overtaken.set(id, overtaken);
    if (++overtaken.count >= MIN_REPEATS)
      this.#last = { stall: describe(node, call, overtaken.by), at };
  }

  /** Returns the last overlap, if its older call was retried recently. */
  findRecent(now: Millis): Stall | undefined {
    return this.#last && now - this.#last.at < MAX_AGE ? this.#last.stall : undefined;
  }
}

function describe(node: NodeId, older: SentCall, newer: SentCall): Stall {
  const name = ({ number, operation }: SentCall): string =>
    `#${number} (${formatOperation(operation)})`;
  const text =
    `${node} started call ${name(newer)} while call ${name(older)} was still pending on the ` +
    "same Lab 4 clerk. The directory answers only a session's latest call, so the clerk keeps " +
    'retrying the older one.';
  const events = [
    cite(newer.event, `sends call ${name(newer)}`),
    cite(older.event, `still retries call ${name(older)}`),
  ];
  return { node, text, events };
}
