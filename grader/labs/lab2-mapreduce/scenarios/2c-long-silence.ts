import { COORDINATOR, defineScenario } from '#kit/lab2';

const CASES = {
  minutes: { seeds: [1], every: 3, name: 'the outage lasts for minutes' },
  workersRestart: { seeds: [4], every: 12, name: 'all workers restart after the outage' },
};

export default defineScenario({
  steps: ['C2'],
  earlierStep: 'C1',
  points: 2,
  title: 'the job continues when an unreachable coordinator comes back.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  cases: CASES,
  witnesses: { long: 'the coordinator was unreachable for ten seconds, and map output was lost' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 9 }, () => dice.integer(80, 200));
    story.startJob({ lengths, reducers: 3, workers: 3 });
    const victim = dice.pick(story.workers);
    const hasOutput = () => story.mapRuns.some(({ node, isEnded }) => node === victim && isEnded);
    const enough = dice.integer(3, 8);
    await story.untilOrDone(() => hasOutput() && story.mappedInputs.size >= enough);
    const silence = nemesis.isolate(COORDINATOR);
    nemesis.crash(victim, { for: dice.integer(5, 90) });
    // Unbounded backoff and retry limits show up only in an outage that lasts minutes.
    const scale = story.isCase(CASES.minutes) ? 15 : 1;
    await story.sleep(scale * dice.integer(10_000, 20_000));
    story.witness('long', hasOutput() && !story.isDone);
    if (story.isCase(CASES.workersRestart)) {
      // Restart the workers, to catch a coordinator that relies on what it knew about a
      // long-running worker before the restart.
      const unheard = new Set(story.workers);
      story.on('deliver', ({ node, from }) => node === COORDINATOR && unheard.delete(from));
      silence.end();
      await story.untilOrDone(() => unheard.size === 0, 1000);
      for (const worker of story.workers) nemesis.crash(worker, { for: 50 });
      await story.sleep(51);
    }
  },
});
