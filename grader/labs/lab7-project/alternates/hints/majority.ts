import type { NodeId } from '#harness';
import type { AnyEnv } from '../../../../../labs/lab7-project/types.ts';

const RPC_TIMEOUT = 200;

/** Asks all servers until a majority has replied or one has rejected, and returns the replies. */
export function askMajority<Reply>(
  env: AnyEnv,
  servers: readonly NodeId[],
  method: string,
  args: object,
  isRejection: (reply: Reply) => boolean = () => false,
): Promise<Reply[]> {
  const majority = Math.floor(servers.length / 2) + 1;
  const replies: Reply[] = [];
  let done = false;
  return new Promise((resolve) => {
    for (const server of servers) {
      env.spawn(`${method} to ${server}`, async () => {
        while (!done) {
          const reply = await env.rpc.call(server, method, args, { timeout: RPC_TIMEOUT });
          if (reply === undefined) continue;
          replies.push(reply);
          if (replies.length === majority || isRejection(reply)) {
            done = true;
            resolve([...replies]);
          }
          return;
        }
      });
    }
  });
}
