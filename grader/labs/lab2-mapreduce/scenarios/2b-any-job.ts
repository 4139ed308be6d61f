import {
  COORDINATOR,
  defineScenario,
  drawTimedJob,
  FILE_STORE,
  type MapReduceStory,
} from '#kit/lab2';
import { drawDuration, followRun, keepLateCopies } from '#kit/wide';

/** The limits of part B apply up to this many tasks for each worker. */
const TASKS_PER_WORKER = 12;

/** Repeats the map phase's requests during a long reduce task, each after any rerun has ended. */
async function repeatCompletedTask(story: MapReduceStory): Promise<void> {
  const copies = [1, 2, 3].map(() => story.nemesis.holdCopy({ from: COORDINATOR, times: 1 }));
  story.startJob({ app: 'pairs', inputs: { 'file-0': 'k=\n'.repeat(1000) }, reducers: 1 });
  await story.untilBegun();
  for (const copy of copies) {
    await story.untilOrDone(() => !story.isMapping('w1'));
    copy.release();
    await story.sleep(100);
  }
}

const CASES = {
  completedTask: { seeds: [9], every: 10, name: "a completed task's request arrives again" },
};

export default defineScenario({
  steps: ['B3'],
  points: 0,
  title: 'the speed limits hold for any allowed job, even with late duplicates.',
  note: '07-scaling#amdahls-law',
  shape: 'swarm',
  seeds: 9,
  network: { latency: { kind: 'uniform', min: 3, max: 3 } },
  cases: CASES,
  witnesses: { done: 'the job finished' },
  extraRules: ['few-reruns', 'keeps-workers-busy', 'shares-reduce-tasks', 'parallel-speed'],
  options: { forgivesForm: true },
  async run(story) {
    if (story.isCase(CASES.completedTask)) return repeatCompletedTask(story);
    const { dice } = story;
    const workers = story.vary('workers', [3, 1, 2, 12]);
    const tasks = dice.pick([TASKS_PER_WORKER * workers, dice.integer(2, 2 * workers + 1)]);
    const reducers = dice.pick([1, tasks - 1, dice.integer(1, Math.min(12, tasks - 1))]);
    const longest = story.vary('longest task', [1500, 1, 200]) / (tasks > 36 ? 10 : 1);
    const times = Array.from(
      { length: tasks - reducers },
      () => longest / drawDuration(dice, 1, 9),
    );
    keepLateCopies(followRun(story), {
      where: (event) => 'to' in event && event.to !== FILE_STORE && event.node !== FILE_STORE,
      late: [5, 2000],
    });
    story.startJob({ ...drawTimedJob(dice, times, reducers), workers });
    story.witness('done', await story.untilDone());
  },
});
