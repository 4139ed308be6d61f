import { generateSwarm } from '#harness';
import { OperationDice, runWideClerks } from '#kit/lab4';
import {
  changeMapsUntil,
  copyRequests,
  defineScenario,
  drawShardKeys,
  endRound,
  moveKey,
  parseStep,
  parseStepReply,
  repeatRounds,
  restartGroupsAfterSnapshots,
  shardOf,
  strikeNodes,
  type ShardStory,
} from '#kit/lab5';
import { followRun } from '#kit/wide';

const FAULT_DURATION = 1500;
const GROUPS = ['g1', 'g2', 'g3'];
const CONTROLLERS = ['k1', 'k2'];

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'operations stay linearizable while shards move and nodes fail.',
  note: '19-sharding#controller-recovery',
  shape: 'swarm',
  witnesses: {
    moved: 'the map changed three times while faults were injected',
    answered: 'ten calls were answered',
  },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: GROUPS.length, controllers: CONTROLLERS.length });
    story.startClients(['c1', 'c2', 'c3']);
    witnessAnswers(story);
    await story.join(dice.shuffled(GROUPS).slice(0, 2));
    const keys = drawShardKeys(dice, 3);
    await moveOften(story, keys[0] ?? 'a');
    const first = story.map.newest.num;
    const hasMoved = (): boolean => story.map.newest.num > first + 2;
    const operations = new OperationDice(story, keys, 64);
    await repeatRounds(hasMoved, () => runRound(story, keys, operations, hasMoved));
    story.witness('moved', hasMoved());
  },
});

/** Injects random faults for a while, as clients call and controllers change the map. */
async function runRound(
  story: ShardStory,
  keys: readonly string[],
  operations: OperationDice,
  hasMoved: () => boolean,
): Promise<void> {
  const { dice, nemesis } = story;
  nemesis.setDials({
    loss: dice.pick([0, 0.02, 0.05]),
    duplication: dice.between(0, 0.2),
    latency: { kind: 'uniform', min: 0.5, max: dice.between(2, 8) },
    reorder: { part: dice.between(0, 0.1), later: { kind: 'uniform', min: 20, max: 600 } },
  });
  const victims = ['s1', ...GROUPS, ...CONTROLLERS];
  const nodes = [...victims, ...story.clientIds];
  const from = story.now();
  const until = from + FAULT_DURATION;
  const run = followRun(story, { for: FAULT_DURATION });
  if (dice.chance(0.5)) strikeNodes(run, nodes);
  else nemesis.schedulePlan(generateSwarm(story.seed, { nodes, victims, from, until }));
  copyRequests(run);
  restartGroupsAfterSnapshots(story, run, GROUPS);
  crashBetweenSteps(story, until);
  const changes = changeMapsUntil(story, CONTROLLERS, GROUPS, until, keys.map(shardOf));
  const traffic = runWideClerks(story, {
    operations,
    gap: dice.between(10, 40),
    until,
    within: 800,
  });
  await endRound(story, until, hasMoved, [traffic, changes]);
}

/**
 * On some seeds, moves a shard ten times so that the configuration number reaches two digits.
 * Delayed requests with one-digit numbers then catch programs that compare the numbers as strings.
 */
async function moveOften(story: ShardStory, key: string): Promise<void> {
  const early = followRun(story);
  copyRequests(early, {
    where: (event) => 'message' in event && !!parseStep(event.message),
    chance: () => 0.5,
    late: [200, 2000],
  });
  for (let i = story.dice.pick([0, 10]); i > 0; i--) await moveKey(story, key);
  early.stop();
}

/** Occasionally crashes the node that is migrating a shard, between two steps. */
function crashBetweenSteps(story: ShardStory, until: number): void {
  const { dice, nemesis } = story;
  story.on('send', ({ to, message }) => {
    if (!parseStepReply(message) || story.now() >= until || !story.isUp(to)) return;
    if (dice.chance(0.1)) nemesis.crash(to, { for: dice.between(20, 300) });
  });
}

function witnessAnswers(story: ShardStory): void {
  let answered = 0;
  story.on('return', ({ method, value }) => {
    const isAnswer = method === 'call' && (value as { status: string }).status === 'ok';
    if (isAnswer) story.witness('answered', ++answered >= 10);
  });
}
