import { deferred } from './deferred.ts';
import { MAX_RPC, type Millis, type Net, type NodeId, type Plain, type Rpc } from './env.ts';
import { whenSettled } from './world/untrusted-promise.ts';
import { describeMisuse } from './world/env-arguments.ts';
import { NotPlainError } from './data/not-plain-error.ts';
import { pack } from './data/plain.ts';

/** The default RPC timeout, which models a TCP connection to an unresponsive peer. */
export const RPC_TIMEOUT: Millis = 7000;

/** The RPC wire format. `delivery` says which arrival of a duplicated request a reply is for. */
export type RpcMessage =
  | { kind: 'rpc'; method: string; call: number; args: Plain }
  | {
      kind: 'rpc-reply';
      method: string;
      call: number;
      delivery: number;
      reply: Plain;
      /** Set if the handler returned undefined, which isn't valid JSON. `reply` is then null. */
      isVoid?: true;
    };

type Handler = (args: unknown, from: NodeId) => unknown;

const NEEDS_ARGUMENTS =
  'env.rpc.call expects arguments after the method name. If it has none, pass null.';

/**
 * Returns a handler that throws an error about `value`. A wrong handler is harmless until a request
 * arrives, but the error is created now so that its stack trace has the line that registered it.
 */
function createFailingHandler(value: unknown): Handler {
  const error = new TypeError(
    describeMisuse('rpc.handle', 'a function after the method name', value),
  );
  return () => {
    throw error;
  };
}

export function isRpcMessage(message: unknown): boolean {
  const kind = (message as RpcMessage | null)?.kind;
  return kind === 'rpc' || kind === 'rpc-reply';
}

/**
 * What the RPC layer needs from a node. Unlike in `env.net`, `send` accepts messages larger than a
 * datagram, and `receive` also gets RPC messages.
 */
export type RpcHost = Net & {
  /** Calls `act` after `ms` on the node's clock. */
  schedule(ms: Millis, act: () => void): void;
  /** Runs the program's code, and reports an exception or rejection as this node's bug. */
  runGuarded(where: string, body: () => unknown): void;
  /** Returns a call ID that is unique within the run. */
  nextCallNumber(): number;
  /** Lets observers track which calls are waiting for a reply. */
  onCallOpened(call: number): void;
  onCallClosed(call: number): void;
  /** The ID of the delivery that is currently being handled. */
  deliveryNumber(): number;
  reportUnhandled(method: string, from: NodeId): void;
};

/** The pending calls and registered handlers of one incarnation of a node. */
class Endpoint {
  readonly #host: RpcHost;
  readonly #handlers = new Map<string, Handler>();
  readonly #pending = new Map<number, (reply: unknown) => void>();
  #listening = false;

  constructor(host: RpcHost) {
    this.#host = host;
  }

  /** Registers the receiver on first use, so a node that never uses RPC has no RPC receiver. */
  #listen(): void {
    if (this.#listening) return;
    this.#listening = true;
    this.#host.receive((message, from) => {
      const rpc = message as RpcMessage | null;
      if (rpc?.kind === 'rpc') this.#serve(rpc, from);
      else if (rpc?.kind === 'rpc-reply')
        this.#settle(rpc.call, rpc.isVoid ? undefined : rpc.reply);
    });
  }

  #serve({ method, call, args }: RpcMessage & { kind: 'rpc' }, from: NodeId): void {
    const handler = this.#handlers.get(method);
    if (!handler) return this.#host.reportUnhandled(method, from);
    const delivery = this.#host.deliveryNumber();
    const sendReply = (result: unknown): void => {
      const reply = pack(result ?? null, `${method}.reply`, MAX_RPC).value;
      const message = { kind: 'rpc-reply', method, call, delivery, reply };
      this.#host.send(from, result === undefined ? { ...message, isVoid: true } : message);
    };
    this.#host.runGuarded(`handler of ${method}`, () => {
      const result = handler(args, from);
      if (!(result instanceof Promise)) return sendReply(result);
      return whenSettled(result, sendReply);
    });
  }

  call(to: NodeId, method: string, args: unknown, timeout: Millis): Promise<unknown> {
    this.#listen();
    // These calls would fail below anyway, with a message about data that isn't plain.
    if (typeof method !== 'string' && (method === undefined || args === undefined))
      throw new TypeError(describeMisuse('rpc.call', 'a method name after the node ID', method));
    if (args === undefined) throw new NotPlainError(`${method}.args`, 'undefined', NEEDS_ARGUMENTS);
    const { value } = pack(args, `${method}.args`, MAX_RPC);
    const call = this.#host.nextCallNumber();
    const { promise, resolve } = deferred<unknown>();
    this.#pending.set(call, resolve);
    this.#host.onCallOpened(call);
    this.#host.send(to, { kind: 'rpc', method, call, args: value });
    // Capture only the ID, so that the timer doesn't keep a finished call's data in memory.
    this.#host.schedule(timeout, () => this.#settle(call, undefined));
    return promise;
  }

  #settle(call: number, reply: unknown): void {
    const resolve = this.#pending.get(call);
    if (!resolve) return;
    this.#pending.delete(call);
    this.#host.onCallClosed(call);
    resolve(reply);
  }

  handle(method: string, handler: Handler): void {
    this.#listen();
    const isWrong = Boolean(handler) && typeof handler !== 'function';
    this.#handlers.set(method, isWrong ? createFailingHandler(handler) : handler);
  }
}

/** Implements `env.rpc` on top of datagrams. Each call is sent once, with a timeout. */
export function createRpc(host: RpcHost): Rpc<never> {
  const endpoint = new Endpoint(host);
  const call = (to: NodeId, method: string, args: unknown, options?: { timeout?: Millis }) =>
    endpoint.call(to, method, args, options?.timeout ?? RPC_TIMEOUT);
  const handle = (method: string, handler: Handler) => endpoint.handle(method, handler);
  return Object.freeze({ call, handle }) as unknown as Rpc<never>;
}
