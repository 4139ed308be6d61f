/** Helpers that this lab's plays share. */
import { deferred, type Env, type NodeApi, type NodeId, type TraceEvent } from '#harness';
import { ONE_WAY_LATENCY, createPlay, isNote, type Play, type PlayDefinition } from '#kit';
import { parseStep, type ShardStory } from '#kit/lab5';
import type { ClientEnv, MoveArgs, ShardState } from '../types.ts';

export { ONE_WAY_LATENCY, isNote };

/** Plays don't use a shard map: their controllers are told directly which shard to move. */
export const definePlay = ({ ignoredRules = [], ...play }: PlayDefinition<ShardStory>): Play =>
  createPlay({ ...play, ignoredRules: ['moves-by-the-map', ...ignoredRules] });

/** Matches the delivery of a migration request from `controller`, where a play pauses. */
export const isStepReceived =
  (method: string, controller: NodeId) =>
  (event: TraceEvent): boolean =>
    event.type === 'deliver' &&
    event.from === controller &&
    parseStep(event.message)?.method === method;

/** Starts the single-server groups g1 and g2, and installs an empty shard 0 on g1. */
export async function startGroups(story: ShardStory): Promise<void> {
  story.startCluster({ groups: 2, controllers: 0 });
  await story.sleep(ONE_WAY_LATENCY);
  await story.install(0, 'g1');
  story.startClients(['c1']);
}

/** Starts two groups that support transactions, with key a in g1 and key b in g2. */
export async function startTransactionGroups(
  story: ShardStory,
  options: { readonly directory?: boolean } = {},
): Promise<void> {
  story.startCluster({ groups: 2, controllers: 0, transactions: true, ...options });
  await story.sleep(ONE_WAY_LATENCY);
  await Promise.all([story.install(0, 'g1'), story.install(1, 'g2')]);
}

/** Starts a node that runs `program`. The play can invoke the methods that `program` returns. */
export function startProgram<E extends Env<never>>(
  story: ShardStory,
  id: NodeId,
  program: (env: E) => NodeApi | undefined | void,
): void {
  story.world.addNode(id, (env) => program(env as unknown as E) ?? {});
  story.world.startNode(id);
}

/** Starts a node that only runs `work`, and waits for it to finish. */
export async function runNode(
  story: ShardStory,
  id: NodeId,
  work: (env: ClientEnv) => Promise<void>,
): Promise<void> {
  const done = deferred<void>();
  startProgram(story, id, (env: ClientEnv) =>
    env.spawn('move a shard', async () => {
      await work(env);
      done.resolve();
    }),
  );
  await done.promise;
}

/** Freezes a shard and returns its state. */
export async function freezeShard(
  { rpc }: ClientEnv,
  from: NodeId,
  move: MoveArgs,
): Promise<ShardState> {
  const reply = await rpc.call(from, 'FreezeShard', move);
  return reply?.status === 'ok' ? reply.state : null;
}

/** Migrates a shard: freeze, install, then delete. */
export async function moveShard(
  env: ClientEnv,
  from: NodeId,
  to: NodeId,
  move: MoveArgs,
): Promise<void> {
  const state = await freezeShard(env, from, move);
  await env.rpc.call(to, 'InstallShard', { ...move, state });
  await env.rpc.call(from, 'DeleteShard', move);
}
