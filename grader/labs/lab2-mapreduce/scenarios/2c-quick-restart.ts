import { defineScenario } from '#kit/lab2';

const CASES = {
  late: {
    seeds: [2],
    every: 2,
    shuffle: 'late crash',
    name: 'the crash follows the last map task',
  },
};

export default defineScenario({
  steps: ['C2'],
  points: 3,
  title: 'if a worker crashes and restarts at once, its map tasks are run again.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  cases: CASES,
  witnesses: {
    quick: 'a worker with map output crashed and restarted before it could be presumed dead',
  },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    // A late crash makes a fetch time out. With only one reduce task, nothing else notices the
    // loss first, so the retry finds the output missing.
    const isLate = story.isCase(CASES.late);
    story.startJob({ lengths, reducers: isLate ? 1 : 3, workers: 3 });
    const victim = dice.pick(story.workers);
    const hasOutput = () => story.mapRuns.some(({ node, isEnded }) => node === victim && isEnded);
    const enough = isLate ? lengths.length : dice.integer(3, 8);
    await story.untilOrDone(() => hasOutput() && story.mappedInputs.size >= enough);
    story.witness('quick', hasOutput() && !story.isDone);
    const down = dice.integer(5, 90);
    nemesis.crash(victim, { for: down });
    await story.sleep(down + 1);
  },
});
