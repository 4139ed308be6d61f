/** Sends a request to all servers, and waits for a majority. */
import type { NodeId } from '#harness';
import type { AnyEnv } from '../../../../../labs/lab7-project/types.ts';

/** Longer than a round trip in a calm period, which can take just over 100 ms. */
const RPC_TIMEOUT = 200;

/** Returns the replies of a majority, or the replies so far as soon as one is a rejection. */
export function askMajority<Reply>(
  env: AnyEnv,
  servers: readonly NodeId[],
  method: string,
  args: object,
  isRejection: (reply: Reply) => boolean = () => false,
): Promise<Reply[]> {
  const majority = Math.floor(servers.length / 2) + 1;
  const replies: Reply[] = [];
  let isDone = false;
  return new Promise((resolve) => {
    async function ask(server: NodeId): Promise<void> {
      let reply: Reply | undefined;
      while (reply === undefined) {
        reply = await env.rpc.call(server, method, args, { timeout: RPC_TIMEOUT });
        if (isDone) return;
      }
      replies.push(reply);
      isDone = replies.length === majority || isRejection(reply);
      if (isDone) resolve(replies);
    }
    for (const server of servers) env.spawn(`${method} to ${server}`, () => ask(server));
  });
}
