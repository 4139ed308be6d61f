/** For the variants that poll: moves a node's reactions to messages into a loop. */
import type { Millis, NodeId } from '#harness';

type Handler = (message: never, from: NodeId) => unknown;

/** The parts of an `Env` that polling needs. A lab's own type may lack `net` or `rpc`. */
type PolledEnv = {
  sleep(ms: Millis): Promise<void>;
  spawn(name: string, task: () => Promise<void>): void;
  readonly net?: object;
  readonly rpc?: object;
};

type Inputs = {
  readonly net: { send(to: NodeId, message: unknown): void; receive(receiver: Handler): void };
  readonly rpc: { handle(method: string, handler: Handler): void };
};

/**
 * Starts a loop that wakes up every `period` ms for as long as the node runs. Returns a copy of
 * `env` whose datagrams and RPC requests wait for that loop.
 */
export function pollInbox<E extends PolledEnv>(env: E, period: Millis): E {
  const inbox: (() => void)[] = [];
  env.spawn('poll the inbox', async () => {
    for (;;) {
      await env.sleep(period);
      for (const wake of inbox.splice(0)) wake();
    }
  });

  const { net, rpc } = env as E & Inputs;
  // In Lab 1, `net` can be an instance of a class, whose methods a spread wouldn't copy.
  const send = (to: NodeId, message: unknown): void => net.send(to, message);
  const receive = (receiver: Handler): void =>
    net.receive((message, from) => inbox.push(() => receiver(message, from)));
  const handle = (method: string, handler: Handler): void =>
    rpc.handle(method, async (args, from) => {
      await new Promise<void>((resolve) => void inbox.push(resolve));
      return handler(args, from);
    });
  return { ...env, net: { send, receive }, rpc: { ...rpc, handle } };
}
