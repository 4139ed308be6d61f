import type { Call, Obligation, Fact, VersionVector, Session, Write } from './calls.ts';

/** What a session learns in one call. */
export type Observation = {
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
  { writes, ended }: Observation,
  heard: VersionVector,
  guarantees: Guarantees,
): Session {
  const { session, node } = call;
  const obligations = new Map<Fact, Obligation>(session?.obligations);
  for (const effect of guarantees.causes ? writes : []) {
    // Skip writes that the session already depends on: their dependencies were added earlier.
    if (obligations.has(effect.arrived)) continue;
    for (const [fact, { call: learnedIn }] of effect.call.session?.obligations ?? [])
      if (!obligations.has(fact)) obligations.set(fact, { kind: 'cause', call, effect, learnedIn });
  }
  const seen = [...writes.map((write) => write.arrived), ...ended.map((write) => write.ended)];
  for (const fact of guarantees.seen ? seen : [])
    if (obligations.get(fact)?.kind !== 'seen') obligations.set(fact, { kind: 'seen', call });
  const home = !session || session.home === node ? node : undefined;
  return { lastCall: call, obligations, heard, home };
}
