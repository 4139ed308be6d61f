import { deferred, type Deferred, type NodeId, type Plain } from '#harness';
import type { ClientEnv, DurableClient, Result } from '../../../../../labs/lab1-rpc/types.ts';
import { createAsker, newSession, type Place } from './session.ts';

type Intent = {
  readonly to: NodeId;
  readonly method: string;
  readonly args: Plain;
  readonly place: Place;
  readonly outcome: Result | null;
  readonly dropped: boolean;
};
/** Our session with one server: its ID, and the last sequence number used in each slot. */
type Session = { readonly session: string; readonly counts: readonly number[] };
type Memory = {
  readonly sessions: { readonly [server: NodeId]: Session };
  readonly intents: readonly (readonly [name: string, intent: Intent])[];
};

/** Loads the persistent state into maps. Call `save` after changing them. */
function openStore(env: ClientEnv) {
  const kept = env.disk.load('memory') as Memory | undefined;
  const sessions = new Map(Object.entries(kept?.sessions ?? {}));
  const intents = new Map(kept?.intents ?? []);

  const save = (): void =>
    env.disk.save({ memory: { sessions: Object.fromEntries(sessions), intents: [...intents] } });

  /**
   * Claims a free slot. A slot stays busy until its call's outcome is on our disk, because reusing
   * it makes the server discard the cached reply.
   */
  function take(to: NodeId): Place {
    const { session, counts } = sessions.get(to) ?? { session: newSession(env), counts: [] };
    const open = [...intents.values()].filter((one) => one.to === to && one.outcome === null);
    const busy = new Set(open.map((one) => one.place.slot));
    let slot = 0;
    while (busy.has(slot)) slot++;
    const sequence = (counts[slot] ?? 0) + 1;
    const next = [...counts];
    next[slot] = sequence;
    sessions.set(to, { session, counts: next });
    return { session, slot, sequence };
  }

  return { intents, save, take };
}

export function createDurableClient(env: ClientEnv): DurableClient {
  const asker = createAsker(env);
  const { intents, save, take } = openStore(env);
  const outcomes = new Map<string, Deferred<Result>>();

  function pursue(name: string, intent: Intent): void {
    const { place, to, method, args } = intent;
    asker.ask({ place, to, method, args, answered: (result) => conclude(name, result) });
  }

  function conclude(name: string, outcome: Result): void {
    const intent = intents.get(name);
    if (!intent) return;
    if (intent.dropped) intents.delete(name);
    else intents.set(name, { ...intent, outcome });
    save();
    outcomes.get(name)?.resolve(outcome);
    outcomes.delete(name);
  }

  for (const [name, intent] of intents) if (intent.outcome === null) pursue(name, intent);

  return {
    intend(name, to, method, args) {
      if (intents.has(name)) return;
      const own = { ...args };
      const intent = { to, method, args: own, place: take(to), outcome: null, dropped: false };
      intents.set(name, intent);
      save();
      pursue(name, intent);
    },
    outcome(name) {
      const outcome = intents.get(name)?.outcome;
      if (outcome) return Promise.resolve(outcome);
      const waiting = outcomes.get(name) ?? deferred<Result>();
      outcomes.set(name, waiting);
      return waiting.promise;
    },
    forget(name) {
      const intent = intents.get(name);
      if (!intent) return;
      if (intent.outcome) intents.delete(name);
      else intents.set(name, { ...intent, dropped: true });
      save();
    },
  };
}
