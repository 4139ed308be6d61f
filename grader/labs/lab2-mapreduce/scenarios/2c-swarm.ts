import { generateStorm } from '#harness';
import {
  crashDuringWrite,
  defineScenario,
  drawJob,
  harassJob,
  finishWithoutRescue,
  loseWorker,
} from '#kit/lab2';
import { drawDuration } from '#kit/wide';

const CASES = {
  duringWrite: { seeds: [1], every: 2, name: 'a worker crashes while it writes output' },
};

export default defineScenario({
  steps: ['C3'],
  points: 3,
  title: 'random crashes, pauses and lost messages do not change the output.',
  note: '09-mapreduce#execute-again',
  shape: 'swarm',
  cases: CASES,
  witnesses: { crashes: 'workers crashed at least twice during the job, and it finished' },
  // 2a-any-text already tests the sort order of edge-case keys.
  ignoredRules: ['sorted-by-key'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    let crashes = 0;
    story.on('crash', () => void (crashes += Number(story.isRunning)));
    nemesis.setDials({
      loss: dice.between(0, 0.15),
      duplication: dice.between(0, 0.15),
      latency: { kind: 'exponential', min: 1, mean: dice.between(1, 20) },
    });
    story.startJob(drawJob(story));
    if (story.isCase(CASES.duringWrite)) crashDuringWrite(story);
    const victims = story.workers;
    const busy = drawDuration(dice, 1000, 20_000);
    const harassed = harassJob(story, victims, busy);
    await story.untilBegun();
    const from = story.now();
    const until = from + Math.min(busy, 2500);
    loseWorker(story, until - from);
    const kind = dice.pick(['crash', 'crash', 'pause'] as const);
    const storm = { victims, from, until, kind, gap: [100, 900], down: [20, 1500] } as const;
    nemesis.schedulePlan(generateStorm(story.seed, storm));
    await harassed;
    await story.sleep(Math.max(0, until + 1 - story.now()));
    nemesis.stop();
    await finishWithoutRescue(story);
    story.witness('crashes', story.isDone && crashes >= 2);
  },
});
