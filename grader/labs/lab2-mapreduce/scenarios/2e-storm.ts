import { generateStorm } from '#harness';
import {
  COORDINATOR,
  defineScenario,
  drawJob,
  harassJob,
  loseWorker,
  type MapReduceStory,
} from '#kit/lab2';
import {
  drawDuration,
  followRun,
  strikeAfterEachKind,
  OVER_128,
  restartAgainAndAgain,
} from '#kit/wide';

/** Runs a random job on a lossy network, with coordinator crashes after its messages and saves. */
async function runWideJob(story: MapReduceStory): Promise<void> {
  const { dice, nemesis } = story;
  nemesis.setDials({ loss: dice.between(0, 0.1), duplication: dice.between(0, 0.1) });
  story.startJob(drawJob(story));
  const busy = drawDuration(dice, 2000, 60_000);
  await story.sleep(0.01);
  strikeAfterEachKind(followRun(story), {
    victims: [COORDINATOR],
    harms: ['crash'],
    lasting: [1, busy / 2],
    chance: (nth) => 1 / (nth + 3),
    max: 10,
  });
  await harassJob(story, story.workers, busy);
}

const SEEDS = 31;

/** Catches a hard-coded limit on the number of restarts. */
async function restartCoordinatorOften(story: MapReduceStory): Promise<void> {
  story.startJob({ lengths: Array.from({ length: 12 }, () => 600), workers: 2 });
  await story.untilBegun();
  await story.sleep(400);
  await restartAgainAndAgain(story, COORDINATOR, OVER_128);
}

const CASES = {
  randomJob: {
    seeds: [3, 6, 9, 12, 15, 18, 21, 24, 27, 30],
    every: SEEDS,
    name: 'the coordinator crashes after its messages and saves, on a lossy network',
  },
  manyRestarts: { seeds: [SEEDS], every: SEEDS, name: 'the coordinator restarts 130 times' },
};

export default defineScenario({
  steps: ['E2'],
  points: 6,
  title: 'the output is correct even if the coordinator and workers crash repeatedly.',
  note: '09-mapreduce#the-journal',
  shape: 'swarm',
  seeds: SEEDS,
  cases: CASES,
  witnesses: { twice: 'the coordinator crashed twice while the job ran' },
  // 2a-any-text already tests the sort order of edge-case keys.
  ignoredRules: ['sorted-by-key'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    let crashes = 0;
    story.on('crash', ({ node }) => {
      if (node === COORDINATOR && story.isRunning) story.witness('twice', ++crashes >= 2);
    });
    if (story.isCase(CASES.manyRestarts)) return restartCoordinatorOften(story);
    if (story.isCase(CASES.randomJob)) return runWideJob(story);
    const busy = dice.between(2000, 4000);
    // While a worker writes an output file, both it and the coordinator crash.
    let writes = 0;
    const nth = dice.integer(1, 4);
    story.onWrite(({ isLast }, by) => {
      if (isLast || ++writes !== nth) return;
      for (const node of [by, COORDINATOR]) nemesis.crash(node, { for: dice.between(20, 200) });
    });
    const lengths = Array.from({ length: dice.integer(12, 16) }, () => dice.integer(200, 900));
    const reducers = dice.integer(3, 8);
    story.startJob({ app: 'invertedIndex', lengths, reducers, workers: 4 });
    const gap = [700, 1000] as const;
    await story.untilBegun();
    const [from, until] = [story.now(), story.now() + busy];
    const coordinator = { victims: [COORDINATOR], from, until, gap, down: [10, 400] } as const;
    const victims = story.workers.slice(1);
    // Start the workers' crash storm halfway through, so that the first half of the run tests
    // whether a restarted coordinator reuses existing map output.
    const workers = { victims, from: from + busy / 2, until, gap: [400, 1500] } as const;
    for (const [name, storm] of Object.entries({ coordinator, workers }))
      nemesis.schedulePlan(
        generateStorm(`${story.seed}/${name}`, storm).map((fault) => ({
          ...fault,
          id: `${name}-${fault.id}`,
        })),
      );
    loseWorker(story, busy / 2);
    await story.sleep(busy + 500);
  },
});
