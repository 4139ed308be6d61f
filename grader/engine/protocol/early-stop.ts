import type { Millis, World } from '#harness';

/** Stops a run after virtual time `at`, unless it finishes within `graceEvents` more events. */
export type EarlyStop = { readonly at: Millis; readonly graceEvents: number };

/** Arranges to stop the run. Returns a function that reports whether it was stopped. */
export function scheduleStop({ kernel }: World, { at, graceEvents }: EarlyStop): () => boolean {
  const { afterEvent } = kernel.hooks;
  let eventsLeft = graceEvents;
  kernel.hooks = {
    ...kernel.hooks,
    afterEvent: () => {
      afterEvent();
      if ((kernel.nextEventAt ?? 0) > Math.round(at * 1000) && --eventsLeft < 0) kernel.stop();
    },
  };
  return () => eventsLeft < 0;
}
