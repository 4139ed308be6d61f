import { deferred } from '#harness';

/** Yields what `work` emits while it runs, and returns its result. */
export async function* streamEvents<Event, Result>(
  work: (emit: (event: Event) => void) => Promise<Result>,
): AsyncGenerator<Event, Result> {
  const events: Event[] = [];
  let wakeUp = deferred<void>();
  let isRunning = true;
  const result = work((event) => {
    events.push(event);
    wakeUp.resolve();
  });
  const stop = (): void => {
    isRunning = false;
    wakeUp.resolve();
  };
  result.then(stop, stop);
  while (isRunning) {
    await wakeUp.promise;
    wakeUp = deferred();
    for (let event = events.shift(); event !== undefined; event = events.shift()) yield event;
  }
  return result;
}
