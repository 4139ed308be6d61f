import { defineScenario, finishWithoutRescue } from '#kit/lab2';

const CASES = {
  noStraggler: { seeds: [3], every: 10, name: 'a task is long, but no worker is slow' },
  longJob: { seeds: [4], name: 'many tasks are waiting for a worker' },
};

export default defineScenario({
  steps: ['D1'],
  points: 3,
  title: 'map tasks are rerun sparingly, yet a slow worker does not delay them.',
  note: '09-mapreduce#stragglers',
  cites: 'Dean & Ghemawat, MapReduce (2004), §3.6',
  shape: 'story',
  cases: CASES,
  witnesses: { slow: 'a worker became slow during a map task' },
  extraRules: ['backs-up-stragglers', 'few-reruns'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    if (story.isCase(CASES.noStraggler)) {
      story.note('No worker is slow, but one map task takes three seconds.');
      return story.startJob({ app: 'grep', lengths: [6000, 100], workers: 4 });
    }
    // A longer job misses its limit if backups run ahead of the tasks that are waiting.
    const isLong = story.isCase(CASES.longJob);
    const lengths = isLong
      ? Array<number>(16).fill(2000)
      : Array.from({ length: 12 }, () => dice.integer(200, 300));
    story.startJob({ lengths, ...(isLong ? { app: 'grep', workers: 3 } : { workers: 4 }) });
    const slow = dice.pick(story.workers);
    story.world.declareCalm();
    story.witness('slow', await story.untilOrDone(() => story.isMapping(slow)));
    const fault = nemesis.beginFault({ kind: 'slow-node', node: slow, factor: 50 });
    story.world.declareCalm();
    await story.untilOrDone(() => story.mappedInputs.size === lengths.length);
    // Stay slow until reducing starts, to catch a barrier that waits for the slower copy.
    let isReducing = false;
    story.onProbe('reduce', () => void (isReducing = true));
    await story.untilOrDone(() => isReducing);
    fault.end();
    await finishWithoutRescue(story);
  },
});
