/**
 * The final check that runs at the end of a Lab 5 scenario. It uses only features that are required
 * by the scenario's step. It asserts nothing, because the monitors check the results.
 */
import type { Millis, NodeId } from '#harness';
import {
  askUntilAnswered,
  deliverLateRequests,
  endFaults,
  putUntilAnswered,
  requireCatchUp,
  varyOperation,
  varyRecovery,
} from '#kit/lab4';
import type { Key } from '#lab4';
import { shardOf, type GroupId, type Shard } from '../../../../labs/lab5-sharding/types.ts';
import { endsWithBareMajority, keepBareMajority } from '../../../kit/bare-majority.ts';
import { lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { ALL_SHARDS } from './map-tracker.ts';
import { deliverLateSteps, varyLastMove } from './setup.ts';
import type { ShardStory } from './shard-story.ts';
import { replaceKeys } from './transactions.ts';

/** A fallback timeout. The progress rules end a stuck run sooner, even with a bare majority. */
const MAX_WAIT: Millis = 60_000;
/** A fallback limit. `clerk-recovers` ends the run after fewer failed calls. */
const MAX_CALLS = 6;

const createKey = (shard: Shard): Key => `${'abcdefgh'.charAt(shard)}-final`;

export const runFinalCheck = (story: ShardStory, scenario: Scenario): Promise<void> =>
  new FinalCheck(story, scenario).run();

class FinalCheck {
  readonly #story: ShardStory;
  readonly #scenario: Scenario;
  readonly #step: string;
  #minority: readonly NodeId[] = [];

  constructor(story: ShardStory, scenario: Scenario) {
    this.#story = story;
    this.#scenario = scenario;
    this.#step = lastStepOf(scenario);
  }

  async run(): Promise<void> {
    const story = this.#story;
    const hasStore = this.#step >= 'B1' && story.serverIds.length > 0;
    if (hasStore && this.#listClients().length === 0)
      story.startClients(['reader'], story.hasTransactions ? 1 : 0);
    // Part D requires a clerk to release an abandoned lock only while no server is isolated.
    const majority =
      hasStore && !story.hasTransactions && endsWithBareMajority(story, this.#scenario)
        ? keepBareMajority(story, Object.values(story.serversOf(story.groupIds)))
        : undefined;
    this.#minority = majority?.minority ?? [];
    await endFaults(story);
    await this.#waitForMigrations();
    const witnessed = new Set(story.witnessed);
    if (hasStore) await this.#checkStore();
    else if (this.#step >= 'A3') await this.#moveShard(0);
    majority?.end();
    if (hasStore) await this.#compareReplicas();
    // Discard witnesses (coverage conditions) that were reached only during the final check.
    for (const name of story.witnessed) if (!witnessed.has(name)) story.witnessed.delete(name);
  }

  // ---- Migrations ----

  async #waitForMigrations(): Promise<void> {
    const story = this.#story;
    const shards = this.#step >= 'B3' && story.serverIds.length > 0 ? ALL_SHARDS : [];
    const hasArrived = (shard: Shard): boolean => !story.map.findOpenMove(shard);
    if (!(await story.until(() => !story.isChanging && shards.every(hasArrived), MAX_WAIT)))
      story.markUnfinished("a migration didn't end");
  }

  /** Has each controller move a shard to the next group. */
  async #moveShard(shard: Shard): Promise<void> {
    const story = this.#story;
    for (const controller of story.controllerIds.filter((id) => story.isUp(id))) {
      const { shards, groups } = story.map.newest;
      const ids = Object.keys(groups);
      const next = ids[(ids.indexOf(shards[shard] ?? '') + 1) % ids.length];
      if (next === undefined) return;
      await story.move(shard, next, controller);
      await this.#waitForMigrations();
    }
  }

  /** Before step B3, a shard has an owner only if the scenario has installed it. */
  #findOwner(shard: Shard): GroupId | undefined {
    const { map, scriptedOwners } = this.#story;
    const move = map.lastMoveOf(shard);
    if (!move) return scriptedOwners.get(shard);
    return this.#step >= 'B3' || map.isDone('InstallShard', move) ? move.to : undefined;
  }

  /**
   * Lists the reachable servers in the group that owns `key`. Sorts them by applied index, highest
   * first, so that the likely leader is tried first.
   */
  #listServers(key: Key): readonly NodeId[] {
    const story = this.#story;
    const owner = this.#findOwner(shardOf(key)) ?? '';
    return (story.serversOf([owner])[owner] ?? [])
      .filter((id) => story.isUp(id) && !this.#minority.includes(id))
      .toSorted((a, b) => story.lastApplied(b) - story.lastApplied(a));
  }

  // ---- The store ----

  async #checkStore(): Promise<void> {
    const story = this.#story;
    const isServed = (key: Key): boolean => this.#listServers(key).length > 0;
    const used = new Set(story.usedKeys.map(shardOf));
    const unused = ALL_SHARDS.filter((shard) => !used.has(shard));
    const keys = [...story.usedKeys, ...unused.map(createKey)].filter(isServed);
    const [first] = keys;
    if (first === undefined) return;
    await this.#varySetup(first);
    // Stop if a read fails. Either a rule has reported it, or a permanent fault is still active.
    for (const key of keys) if (!(await this.#read(key))) return;
    const newKey = createKey(shardOf(first));
    if (!story.hasTransactions)
      await putUntilAnswered(story, () => this.#listServers(newKey), newKey);
    const written = new Set([newKey]);
    if (this.#step >= 'B2' && story.map.newest.num > 0)
      for (const [i, { client, clerk, key }] of this.#listCalls(newKey).entries()) {
        const ownKey = createKey(shardOf(key));
        if (!isServed(ownKey)) continue;
        written.add(ownKey);
        await this.#callUntilAnswered(ownKey, () =>
          story.hasTransactions && this.#step >= 'D1'
            ? replaceKeys(story, client, [ownKey], [null], { clerk })
            : story.call(client, varyOperation(story, ownKey, null, i), { clerk }),
        );
      }
    for (const key of written) await this.#read(key);
    // The scenario's own traffic may still be running.
    await story.waitForCalls();
    await this.#waitForMigrations();
  }

  /** On some seeds, restarts the owner of a key, repeats old requests, or moves the key's shard. */
  async #varySetup(key: Key): Promise<void> {
    const story = this.#story;
    const isBareMajority = this.#minority.length > 0;
    const listServers = (): readonly NodeId[] => this.#listServers(key);
    // Skip the restart when testing a bare majority, because it could hide a stuck server. Also
    // skip it in transaction scenarios, which restart groups themselves.
    if (!isBareMajority && !story.hasTransactions) {
      const group = { servers: listServers(), key: createKey(shardOf(key)), hasSnapshots: true };
      // Only `5b-power-failure` restarts a whole group from its log, so that a server that replies
      // `wrong-group` while it lags loses that scenario's points and no others.
      await varyRecovery(story, { ...group, needsSnapshot: group.servers.length > 1 });
    }
    await deliverLateSteps(story, key, listServers);
    await deliverLateRequests(story);
    const canMove = this.#step >= (story.hasTransactions ? 'D4' : 'B3');
    if (canMove && (isBareMajority || varyLastMove(story))) await this.#moveShard(shardOf(key));
  }

  /**
   * Reads without a session, so that a lost session can't hide lost data. With transactions, the
   * read needs a clerk, because only a clerk can release an abandoned lock.
   */
  #read(key: Key): Promise<boolean> {
    const story = this.#story;
    const [client = ''] = this.#listClients();
    if (story.hasTransactions)
      return this.#callUntilAnswered(key, () => story.get(client, { key }));
    return askUntilAnswered(
      story,
      () => this.#listServers(key),
      () => ({ op: 'get', key }),
    );
  }

  /** Before step D3, skips a key with an abandoned lock, since no clerk has to release it. */
  async #callUntilAnswered(key: Key, call: () => Promise<{ status: string }>): Promise<boolean> {
    const story = this.#story;
    const { finalCheck, steps } = this.#scenario;
    // The built-in scenarios leave `finalCheck` unset, and give no reason to abandon a lock.
    const mayAbandon = finalCheck === true && steps[0] < 'D3';
    const isSkipped = (): boolean => mayAbandon && story.locks.isAbandoned(key, story.now());
    for (let i = 0; i < MAX_CALLS; i++)
      if (isSkipped() || (await call()).status === 'ok') return true;
    story.markUnfinished('a clerk never completed its call');
    return false;
  }

  #listClients(): readonly NodeId[] {
    return this.#story.clientIds.filter((id) => this.#story.isUp(id) && this.#story.hasClerk(id));
  }

  /** Picks a clerk and key for each client's final call, reusing those of a failed call if any. */
  #listCalls(newKey: Key): readonly { client: NodeId; clerk: number; key: Key }[] {
    const story = this.#story;
    // Before step B4, a new session could get the same ID as one from a different group.
    const fresh = this.#step >= 'B4' ? { clerk: 0, key: newKey } : undefined;
    return this.#listClients().flatMap((client) => {
      const call = story.listFailedCalls(client)[0] ?? story.lastCalls.get(client) ?? fresh;
      return call ? [{ client, ...call }] : [];
    });
  }

  async #compareReplicas(): Promise<void> {
    const story = this.#story;
    const groups = Object.entries(story.serversOf(story.groupIds));
    // Single servers have no replicas to compare, but step B1 checks that `peek` works.
    if (this.#step > 'B1' && groups.every(([, servers]) => servers.length === 1)) return;
    for (const [group, servers] of groups) {
      const key = ALL_SHARDS.map(createKey).find((one) => this.#findOwner(shardOf(one)) === group);
      await requireCatchUp(story, servers, key);
    }
    await story.compareCopies();
  }
}
