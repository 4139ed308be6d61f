/**
 * A ten-minute warm-up before you write your own client. This client wrongly assumes that the first
 * reply to arrive belongs to its call. Watch it fail, fix it, and run it again with
 * `npm run play lab1 -- --story hasty`.
 */
import { deferred, type NodeId, type Plain } from '#harness';
import { isMessage, type ClientEnv, type Result } from './types.ts';

export type HastyClient = { call(to: NodeId, method: string, args: Plain): Promise<Result> };

// #region hasty
export function createHastyClient(env: ClientEnv): HastyClient {
  let numbers = 0;
  return {
    call(to, method, args) {
      const { promise, resolve } = deferred<Result>();
      const id = `${env.id}/${++numbers}`;
      env.net.receive((message) => {
        if (isMessage(message) && message.kind === 'reply') resolve(message.result);
      });
      env.net.send(to, { kind: 'request', id, method, args });
      return promise;
    },
  };
}
// #endregion hasty
