/** The functions that `instrumentAssertions` adds to a suite. Each returns its value unchanged. */
import { addSighting } from './sightings.ts';

/** Unawaited calls that contain assertions and are still pending in the current run. */
const pending = new Set<{ readonly id: string }>();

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

function reportUnfinished(): void {
  for (const { id } of pending) addSighting('unfinished', id);
}

/**
 * Wraps a scenario's `run`, to report the calls that are still pending when it returns. The promise
 * is the same, so that the run's timing is unchanged.
 */
export function watchRun(run: () => Promise<void>): Promise<void> {
  pending.clear();
  const running = run();
  void Promise.resolve(running).then(reportUnfinished, () => {});
  return running;
}
