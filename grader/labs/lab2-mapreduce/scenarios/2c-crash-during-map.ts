import { defineScenario, finishWithoutRescue, type MapReduceStory } from '#kit/lab2';

/** Crashes a reducing worker that has run no map task, because lost output belongs to step C2. */
async function crashDuringReduce(story: MapReduceStory): Promise<void> {
  let victim: string | undefined;
  story.onProbe('reduce', ({ node }) => {
    if (story.mapRuns.every((run) => run.node !== node)) victim ??= node;
  });
  const lines = Array.from({ length: 12 }, (_, key) => `${key}=\n`.repeat(20));
  story.startJob({ app: 'pairs', inputs: { 'file-0': lines.join('') }, reducers: 4, workers: 4 });
  await story.untilOrDone(() => victim !== undefined);
  if (victim !== undefined) story.nemesis.crash(victim);
  await finishWithoutRescue(story);
}

const CASES = {
  noCrash: { seeds: [3], every: 10, name: 'a worker is busy, but does not crash' },
  duringReduce: { seeds: [4], every: 10, name: 'a worker crashes during a reduce task' },
};

export default defineScenario({
  steps: ['C1'],
  points: 4,
  title: 'map tasks are rerun sparingly, but any task is rerun if its worker crashes.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  cases: CASES,
  witnesses: { within: 'a worker crashed during its first map task' },
  extraRules: ['few-reruns'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    if (story.isCase(CASES.noCrash)) {
      story.note('No worker crashes, but one is busy with a map task for four seconds.');
      return story.startJob({ app: 'grep', lengths: [8000, 100], workers: 4 });
    }
    if (story.isCase(CASES.duringReduce)) return crashDuringReduce(story);
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    story.startJob({ lengths, reducers: story.vary('reduce tasks', [2, 1, 3]), workers: 3 });
    const victim = dice.pick(story.workers);
    await story.untilOrDone(() => story.isMapping(victim));
    await story.sleep(dice.between(5, 30));
    story.witness('within', story.isMapping(victim));
    nemesis.crash(victim);
    // The worker stays down, and there are no other faults.
    await finishWithoutRescue(story);
  },
});
