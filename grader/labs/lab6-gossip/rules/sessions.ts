import type { Call, Duty, Fact, Heard, Session, Write } from './calls.ts';

/** What a session learns in one call. */
export type Sighting = {
  readonly writes: readonly Write[];
  /** The writes that the session now knows to be superseded. */
  readonly ended: readonly Write[];
};

/** Which session guarantees are enforced: `session-goes-forward` and `causes-first`. */
export type Guarantees = { readonly seen: boolean; readonly causes: boolean };

/**
 * Returns the session's state after an answer. The previous state isn't modified, because writes
 * use it as the record of their causal dependencies.
 */
export function continueSession(
  call: Call,
  { writes, ended }: Sighting,
  heard: Heard,
  guarantees: Guarantees,
): Session {
  const { session, node } = call;
  const duties = new Map<Fact, Duty>(session?.duties);
  for (const effect of guarantees.causes ? writes : []) {
    // If the session already depends on this write, it also has the write's dependencies.
    if (duties.has(effect.arrived)) continue;
    for (const [fact, { call: learnedIn }] of effect.call.session?.duties ?? [])
      if (!duties.has(fact)) duties.set(fact, { kind: 'cause', call, effect, learnedIn });
  }
  const seen = [...writes.map((write) => write.arrived), ...ended.map((write) => write.ended)];
  for (const fact of guarantees.seen ? seen : [])
    if (duties.get(fact)?.kind !== 'seen') duties.set(fact, { kind: 'seen', call });
  const home = !session || session.home === node ? node : undefined;
  return { lastCall: call, duties, heard, home };
}
