/**
 * A duel is a few nearly simultaneous calls on one key, made while injecting a step's faults. Many
 * short runs find more bugs than a few long ones, and their failures need little shrinking.
 */
import type { FaultKind, Millis, NodeId } from '#harness';
import type { Fault, Key } from '../../../../labs/lab7-project/types.ts';
import type { OngoingFault } from '../../../kit/nemesis.ts';
import {
  drawDuration,
  followRun,
  hopBetweenMajorities,
  type RunFollower,
} from '../../../kit/wide/index.ts';
import type { Client } from './client.ts';
import { SLOW_NETWORK } from './project-story.ts';
import { endsAbruptly } from './setup.ts';

type Duel = {
  readonly client: Client;
  readonly run: RunFollower;
  /** Each client in a duel makes its first call within this time. */
  readonly scale: Millis;
  readonly has: (fault: Fault) => boolean;
};

function degradeNetwork({ client, run, scale }: Duel): void {
  const { dice, nemesis, servers } = client.story;
  const duplication = dice.pick([0, 0.5]);
  if (dice.chance(0.5)) {
    nemesis.setDials({ duplication });
    return hopBetweenMajorities(run, servers);
  }
  const later = { kind: 'exponential', min: 0, mean: scale } as const;
  const reorder = { part: dice.pick([0.3, 0.6]), later };
  nemesis.setDials({ duplication, loss: dice.pick([0.1, 0.3, 0.4]), reorder });
}

/**
 * Randomly restarts servers after they send, quickly enough that the calls are still racing.
 * Servers with pending calls rarely restart, because otherwise no call would be answered.
 */
function restartAfterSends({ client: { story }, run }: Duel, max: number): void {
  let restarts = 0;
  run.on('send', ({ node }) => {
    if (restarts >= max || !run.dice.chance(story.isBusy(node) ? 0.02 : 0.2)) return;
    restarts++;
    run.after(0, () => story.nemesis.crash(node, { for: run.dice.between(0.1, 2) }));
  });
}

function beginFaults({ client: { story }, has }: Duel): OngoingFault[] {
  const { dice, nemesis, servers } = story;
  const [node = '', ...others] = dice.shuffled(servers);
  const cut = dice.integer(0, servers.length - 2);
  const [near, far] = [[node, ...others.slice(0, cut)], others.slice(cut + dice.integer(0, 1))];
  const cuts: FaultKind[] = [
    { kind: 'halves', groups: [near, far] },
    { kind: 'one-way', from: near, to: far },
  ];
  const clocks: FaultKind[] = [
    { kind: 'pause', node },
    { kind: 'skew', node, rate: dice.pick([0.1, 10]) },
  ];
  return [has('partition') ? cuts : [], has('clock') ? clocks : []]
    .filter((faults) => faults.length > 0 && dice.chance(0.6))
    .map((faults) =>
      nemesis.beginFault(dice.pick(faults), { for: drawDuration(dice, 5, 3000) + story.pace }),
    );
}

async function runDuel(duel: Duel, key: Key, isCutShort: boolean): Promise<void> {
  const { client, scale } = duel;
  const { story } = client;
  const { dice, servers } = story;
  const faults = beginFaults(duel);
  const rivals = dice.shuffled(servers).slice(0, dice.pick([2, 3]));
  if (dice.chance(0.3)) rivals.push(dice.pick(rivals));
  const call = (node: NodeId, writes: number): Promise<void> =>
    dice.chance(writes) ? client.write(node, key) : client.read(node, key);
  let isOver = false;
  const calls = rivals.map(async (rival) => {
    await story.sleep(dice.uniform() ** 2 * scale);
    await call(rival, 0.6);
    if (client.workload === 'consensus') return;
    for (let i = dice.integer(1, 2); i > 0; i--) if (!isOver) await call(dice.pick(servers), 0.2);
  });
  if (isCutShort) {
    await story.sleep(scale);
    await story.waitFor(Promise.all(calls), drawDuration(dice, 1, 1000));
    isOver = true;
    return;
  }
  // Extend the timeout for slow programs, since each client may make several calls.
  await story.waitFor(Promise.all(calls), 2500 + 2 * story.pace);
  for (const fault of faults) fault.end();
  await story.waitFor(client.read(dice.pick(servers), key), 500);
}

/** Ends a swarm that has no final check: heals, then reads on two of the remaining servers. */
export async function healAndRead(
  client: Client,
  key: Key,
  cutOff: readonly NodeId[],
): Promise<void> {
  const { story } = client;
  const { dice, nemesis, world } = story;
  nemesis.endAllFaults();
  if (dice.chance(0.15)) world.setDials(SLOW_NETWORK);
  for (const node of cutOff) nemesis.isolate(node);
  if (cutOff.length > 0) world.declareCalm();
  await story.settle(cutOff);
  const left = story.servers.filter((node) => story.isUp(node) && !cutOff.includes(node));
  await client.readAt(dice.shuffled(left).slice(0, 2), key);
}

/** Starts the servers and runs the duels. `faults` defaults to all that the program claims. */
export async function runDuels(client: Client, faults?: readonly Fault[]): Promise<void> {
  // Clusters of four expose programs that treat half of the servers as a quorum. Clusters of five
  // expose programs that count a duplicate reply twice.
  await runDuelsOn(client, await client.startServers(client.story.dice.pick([3, 4, 5, 5])), faults);
}

export async function runDuelsOn(
  client: Client,
  servers: readonly NodeId[],
  faults?: readonly Fault[],
): Promise<void> {
  const { story, workload } = client;
  const { dice } = story;
  const has = (fault: Fault): boolean => faults?.includes(fault) ?? story.isClaimed(fault);
  const isFailover = faults?.includes('failover') === true;
  const minority = servers.slice(0, isFailover ? 1 : Math.floor((servers.length - 1) / 2));
  const keys = workload === 'store' ? ['x', 'y'] : ['x'];
  // Half of the runs start with a leader already elected, if the protocol has one.
  if (dice.chance(0.5)) await client.warmUp(isFailover ? 'x' : 'first');
  if (isFailover) await story.sleep(5000);
  const duel = { client, run: followRun(story), scale: dice.pick([5, 20, 80]), has };
  if (has('loss')) degradeNetwork(duel);
  if (has('restart')) restartAfterSends(duel, 4 * keys.length);
  const hasDeaths = isFailover || (has('death') && (faults !== undefined || dice.chance(0.3)));
  const fatalKey = hasDeaths ? dice.pick(keys) : undefined;
  for (const key of keys) {
    if (key === fatalKey) duel.run.soon(duel.scale, () => minority.forEach((id) => story.kill(id)));
    await runDuel(duel, key, key === keys.at(-1) && endsAbruptly(story));
  }
  if (story.hasFinalCheck) return;
  const isCutOff = has('partition') && story.isClaimed('death') && dice.chance(0.5);
  await healAndRead(client, dice.pick(keys), isCutOff ? minority : []);
}
