import { defineScenario, type ShardStory } from '#kit/lab5';

const CASES = {
  silentOwner: { seeds: [2, 3, 5], every: 10, name: 'the owner in the stale map is down' },
  noMap: { seeds: [3], every: 10, name: 'a new clerk cannot reach the directory' },
  threeServers: { seeds: [7], every: 10, name: 'a clerk looks for the leader of a group' },
  newGroup: { seeds: [9], every: 10, name: 'a group joins after a clerk has read the map' },
};

export default defineScenario({
  steps: ['B2'],
  points: 4,
  title: 'a clerk finds the owner even with a stale map, and its calls end by their deadlines.',
  note: '19-sharding#request-routing',
  shape: 'story',
  // Some programs already migrate shards at this step. Enable `moves-by-the-map` so that an
  // incorrect migration is reported directly, instead of showing up as a stall.
  extraRules: ['moves-by-the-map', 'ends-by-deadline', 'serves-meanwhile'],
  seeds: 9,
  cases: CASES,
  witnesses: { refused: 'a clerk was called again after five new configurations' },
  async run(story) {
    if (story.isCase(CASES.threeServers)) return callGroupOfThree(story);
    if (story.isCase(CASES.newGroup)) return callNewGroup(story);
    story.startCluster({ groups: 3 });
    story.startClients(['c1', 'c2']);
    const groups = ['g1', 'g2', 'g3'];
    await story.changeMap({ join: story.serversOf(groups) });
    const [used, missed] = story.map.newest.shards;
    await story.install(0, used ?? '');
    await story.append('c1');
    const others = groups.filter((group) => group !== missed);
    for (let i = 0; i < 5; i++) await story.changeMap({ move: 1, to: others[i % 2] ?? '' });
    // Shards don't migrate before step B3. Shard 1 is unused, so it can be installed empty.
    const hasMoved = await story.waitForProgress(() => story.map.hasArrived());
    if (!hasMoved) await story.install(1, others[0] ?? '', story.map.newest.num);
    story.witness('refused', story.map.newest.num > 5);
    // `serves-meanwhile` covers only calls that begin after the install.
    await story.sleep(1);
    // The owner in c1's map either rejects the request or doesn't reply.
    const silent = story.isCase(CASES.silentOwner) && story.nemesis.crash(missed ?? '');
    await story.append('c1', { key: 'b', ...(silent && { within: 30_000 }) });
    if (silent) silent.end();
    await story.append('c1');
    await story.append('c2', { key: 'b' });
    // Register first: Lab 4 doesn't test a pause between refused registrations.
    if (hasMoved) await story.get('c1', { key: 'c' });
    await callDuringMove(story, groups);
    if (hasMoved) await story.waitForProgress(() => story.map.hasArrived());
    // With all groups down, the clerk must still return by its deadline, even if the deadline falls
    // in the middle of an RPC timeout or a retry delay.
    story.crash(...groups);
    for (const within of [310, 330, 350, 370]) await story.append('c1', { within });
    if (story.isCase(CASES.noMap)) await callWithoutMap(story);
    story.restart(...groups);
  },
});

/** Lets deadlines pass while a clerk pauses after `wrong-group`, and while it reads the map. */
async function callDuringMove(story: ShardStory, groups: readonly string[]): Promise<void> {
  const { num, shards } = story.map.newest;
  const installs = story.nemesis.drop({ method: 'InstallShard' });
  const change = story.changeMap({ move: 2, to: groups.find((one) => one !== shards[2]) ?? '' });
  if (await story.waitForProgress(() => story.map.newest.num > num)) {
    for (const within of [100, 115, 130, 145]) await story.get('c1', { key: 'c', within });
    const cut = story.nemesis.cut('c1', 's1');
    await story.get('c1', { key: 'c', within: 500 });
    cut.end();
  }
  installs.lift();
  await change;
}

/**
 * Lets a deadline pass while a new clerk waits for its first map. The deadline is long, so that the
 * rule's tolerance covers a Lab 4 clerk's pause between refused registrations.
 */
async function callWithoutMap(story: ShardStory): Promise<void> {
  story.crash('s1');
  story.startClients(['c3']);
  await story.get('c3', { within: 25_000 });
  story.crash('c3');
  story.restart('s1');
}

/** Makes a clerk follow a shard to a group that wasn't in the first map that it used. */
async function callNewGroup(story: ShardStory): Promise<void> {
  story.startCluster({ groups: 2 });
  story.startClients(['c1']);
  await story.changeMap({ join: story.serversOf(['g1']) });
  const hasMoved = await story.waitForProgress(() => story.map.hasArrived());
  // Before step B3, nobody serves the shard yet, so this call opens no session that has to move.
  await story.get('c1', hasMoved ? {} : { within: 3000 });
  await story.changeMap({ join: story.serversOf(['g2']) });
  await story.changeMap({ move: 0, to: 'g2' });
  if (hasMoved) await story.waitForProgress(() => !story.map.findOpenMove(0));
  else await story.install(0, 'g2', story.map.lastMoveOf(0)?.num);
  await story.sleep(1);
  await story.append('c1');
}

/** Makes a clerk look for the leader of a group whose first server missed the election. */
async function callGroupOfThree(story: ShardStory): Promise<void> {
  story.startCluster({ groups: 1, servers: 3 });
  story.crash('g1a');
  await story.sleep(1000);
  story.restart('g1a');
  story.startClients(['c1']);
  await story.changeMap({ join: story.serversOf(['g1']) });
  // A program that migrates shards may not ignore a second install yet.
  if (!(await story.until(() => story.map.hasArrived(), 3000))) await story.install(0, 'g1');
  await story.append('c1');
}
