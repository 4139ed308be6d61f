/** The functions that `instrumentAssertions` adds to a suite. Each returns its value unchanged. */
import { addSighting } from './sightings.ts';

/** Unawaited calls that contain assertions and are still pending in the current run. */
const pending = new Set<{ readonly id: string }>();
let hasReturned = false;

/** Wraps an assertion's first argument. `takesPromise` is set for `.resolves` and the like. */
export function probeSubject(id: string, takesPromise: boolean, value: unknown): unknown {
  const record = (): void => addSighting('asserted', id);
  if (!(value instanceof Promise)) record();
  else if (takesPromise) void value.then(record, record);
  else addSighting('asserted-on-promise', id);
  return value;
}

export function probeUnawaited(id: string, value: unknown): unknown {
  if (!(value instanceof Promise)) return value;
  const call = { id };
  const finish = (): void => void pending.delete(call);
  pending.add(call);
  void value.then(finish, finish);
  return value;
}

/** Reports calls that were still pending when the previous run ended, unless that run failed. */
export function reportUnfinished(): void {
  if (hasReturned) for (const { id } of pending) addSighting('unfinished', id);
  pending.clear();
  hasReturned = false;
}

/** Wraps a scenario's `run`. It returns the same promise, so that the run's timing is unchanged. */
export function watchRun(run: () => Promise<void>): Promise<void> {
  reportUnfinished();
  const running = run();
  void Promise.resolve(running).then(
    () => (hasReturned = true),
    () => {},
  );
  return running;
}
