/** The retry loop that both clients use. */
import type { Millis, NodeId } from '#harness';
import type { ClientEnv, RequestMessage } from '../../../../../labs/lab1-rpc/types.ts';

export const FIRST_BOUND: Millis = 500;
export const MAX_PAUSE: Millis = 1_900;

export type Retry = {
  to: NodeId;
  request: RequestMessage;
  isPending: () => boolean;
  watermark: () => number;
  firstPause?: Millis;
  onRetry?: () => void;
};

const drawPause = (env: ClientEnv, bound: Millis): Millis => (bound * (1 + env.random())) / 2;

/** Sends the request until its call ends, with backoff and jitter. */
export function keepSending(env: ClientEnv, retry: Retry): void {
  const { to, request, isPending, watermark, firstPause, onRetry } = retry;
  env.spawn('retry', async () => {
    let bound = FIRST_BOUND;
    let pause = firstPause ?? drawPause(env, bound);
    while (isPending()) {
      env.net.send(to, { ...request, extra: watermark() });
      await env.sleep(pause);
      if (isPending()) onRetry?.();
      bound = Math.min(bound * 2, MAX_PAUSE);
      pause = drawPause(env, bound);
    }
  });
}
