import type { Millis, World } from '#harness';

/** Stops a run early: at virtual time `at`, plus up to `spareEvents` more events to finish. */
export type RunCut = { readonly at: Millis; readonly spareEvents: number };

/** Arranges to stop the run. Returns a function that reports whether it was stopped. */
export function scheduleCut({ kernel }: World, { at, spareEvents }: RunCut): () => boolean {
  const { afterEvent } = kernel.hooks;
  let spare = spareEvents;
  kernel.hooks = {
    ...kernel.hooks,
    afterEvent: () => {
      afterEvent();
      if ((kernel.nextEventAt ?? 0) > Math.round(at * 1000) && --spare < 0) kernel.stop();
    },
  };
  return () => spare < 0;
}
