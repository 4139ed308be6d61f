import { generateStorm } from '#harness';
import { defineScenario, drawJob, harassJob } from '#kit/lab2';
import { drawDuration } from '#kit/wide';

export default defineScenario({
  steps: ['C2', 'C3'],
  points: 3,
  title: 'random crashes, pauses and lost messages do not change the output.',
  note: '09-mapreduce#execute-again',
  shape: 'swarm',
  witnesses: { crashes: 'workers crashed twice or more, and the job was done' },
  // Twelve workers may each ask every few milliseconds.
  limits: { events: 600_000 },
  async run(story) {
    const { dice, nemesis } = story;
    let crashes = 0;
    story.on('crash', () => void crashes++);
    nemesis.setDials({
      loss: dice.between(0, 0.15),
      duplication: dice.between(0, 0.15),
      latency: { kind: 'exponential', min: 1, mean: dice.between(1, 20) },
    });
    story.startJob(drawJob(story));
    const victims = story.workers;
    const busy = drawDuration(dice, 1000, 20_000);
    const until = Math.min(busy, 2500);
    const kind = dice.pick(['crash', 'crash', 'pause'] as const);
    const storm = { victims, from: 1, until, kind, gap: [100, 900], down: [20, 1500] } as const;
    nemesis.schedulePlan(generateStorm(story.seed, storm));
    await harassJob(story, victims, busy);
    await story.sleep(Math.max(0, until + 1 - story.now()));
    const isDone = await story.finishJob();
    story.witness('crashes', isDone && crashes >= 2);
    // Workers that are still at work must not damage the output.
    await story.sleep(500);
  },
});
