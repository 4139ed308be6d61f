/** Two calls at the same time on one clerk of Lab 4, as its requests to the directory show them. */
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

/** A request or two may still leave after their call has ended. */
const MIN_REPEATS = 3;
/** An overlap that is older than this is not why something is stuck now. */
const MAX_AGE: Millis = 3000;

export class OverlappingCalls {
  /** By session. */
  readonly #newest = new Map<string, SentCall>();
  /** By session and number: the first later call, and how often the old one was sent since. */
  readonly #overtaken = new Map<string, { readonly by: SentCall; count: number }>();
  #last: { readonly stall: Stall; readonly at: Millis } | undefined;

  /** Takes in a request to the directory. */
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

  /** The last overlap, if its older call is still being repeated. */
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
