import { defineScenario, drawTimedJob, finishWithoutRescue, type MapReduceStory } from '#kit/lab2';

/**
 * A map task must stay completed while its slow copy keeps running. There are many workers, because
 * one that has the output can repeat the task for free. With two rounds of map tasks, the time
 * limit leaves a correct program several seconds to spare.
 */
async function outlastReduces(story: MapReduceStory): Promise<void> {
  const job = drawTimedJob(story.dice, Array<number>(14).fill(3000), 56, 12);
  story.startJob({ ...job, workers: 8 });
  const slow = story.dice.pick(story.workers);
  await story.untilOrDone(() => story.isMapping(slow));
  story.nemesis.beginFault({ kind: 'slow-node', node: slow, factor: 50 });
  await finishWithoutRescue(story);
}

const CASES = {
  recovers: { seeds: [2], every: 2, name: 'the slow worker recovers in the reduce phase' },
  longJob: { seeds: [11], every: 12, name: 'a slow map task outlasts many reduce tasks' },
};

export default defineScenario({
  steps: ['D2'],
  points: 4,
  title: "a slow worker's task is run again, and its late result has no effect.",
  note: '09-mapreduce#stragglers',
  shape: 'story',
  seeds: 11,
  cases: CASES,
  witnesses: { late: 'a slow worker was still working when the job finished' },
  extraRules: ['backs-up-stragglers'],
  options: { forgivesForm: true },
  async run(story) {
    if (story.isCase(CASES.longJob)) return outlastReduces(story);
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 8 }, () => dice.integer(100, 160));
    const recovers = story.isCase(CASES.recovers);
    story.startJob({ app: 'invertedIndex', lengths, reducers: recovers ? 8 : 3, workers: 3 });
    const slow = dice.pick(story.workers);
    const enough = dice.integer(0, lengths.length);
    let isReducing = false;
    story.onProbe('reduce', () => void (isReducing = true));
    story.onProbe('mapped', ({ node }) => story.witness('late', story.isDone && node === slow));
    story.onProbe('reduced', ({ node }) => story.witness('late', story.isDone && node === slow));
    await story.untilOrDone(() => story.mappedInputs.size >= enough);
    const fault = nemesis.beginFault({ kind: 'slow-node', node: slow, factor: 50 });
    story.world.declareCalm();
    // A worker that recovers reports its map task after the reduce phase has begun.
    if (recovers && (await story.untilOrDone(() => isReducing))) fault.end();
    await finishWithoutRescue(story);
    // Let the slower attempt finish, to check that it doesn't damage the output.
    await story.sleep(6000);
  },
});
