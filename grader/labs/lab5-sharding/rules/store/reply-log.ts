/** Remembers the servers' latest replies to each client, to say who answered a call. */
import type { EventOf, NodeId, TraceEvent } from '#harness';
import { formatOperation, parseClientReply, parseClientRequest } from '#kit/lab4';
import type { Operation } from '#lab4';

/** Enough for a client with several clerks, since a call ends soon after its last reply. */
const MAX_REPLIES = 16;

export type ServerReply = {
  readonly operation: Operation;
  readonly status: string;
  readonly sent: EventOf<'send'>;
};

export class ReplyLog {
  /** The operation of each request, by the number of its RPC. */
  readonly #requests = new Map<number, Operation>();
  readonly #inFlight = new Map<EventOf<'send'>['id'], ServerReply>();
  readonly #received = new Map<NodeId, readonly ServerReply[]>();
  readonly #invocations = new Map<number, EventOf<'invoke'>>();
  readonly #beforeReturn = new WeakMap<EventOf<'return'>, readonly ServerReply[]>();

  observe(event: TraceEvent): void {
    if (event.type === 'send') this.#observeSend(event);
    if (event.type === 'deliver') this.#observeDelivery(event);
    if (event.type === 'invoke' && (event.method === 'call' || event.method === 'ask'))
      this.#invocations.set(event.call, event);
    if (event.type === 'return')
      this.#beforeReturn.set(event, this.#received.get(event.node) ?? []);
  }

  #observeSend(sent: EventOf<'send'>): void {
    const request = parseClientRequest(sent.message);
    if (request) return void this.#requests.set(request.call, request.args.operation);
    const said = parseClientReply(sent.message);
    const operation = said && this.#requests.get(said.call);
    if (operation) this.#inFlight.set(sent.id, { operation, status: said.reply.status, sent });
  }

  #observeDelivery({ id, node, late }: EventOf<'deliver'>): void {
    const reply = this.#inFlight.get(id);
    // A late reply never reaches the program.
    if (!reply || late) return;
    this.#received.set(node, [...(this.#received.get(node) ?? []), reply].slice(-MAX_REPLIES));
  }

  /** Finds the last reply with this status that a call received before it returned. */
  findReply(returned: EventOf<'return'>, status: string): ServerReply | undefined {
    const invoked = this.#invocations.get(returned.call);
    if (!invoked) return undefined;
    const asked = formatOperation(invoked.args[1] as Operation);
    return this.#beforeReturn
      .get(returned)
      ?.findLast(
        (reply) =>
          reply.status === status &&
          reply.sent.at >= invoked.at &&
          formatOperation(reply.operation) === asked,
      );
  }
}
