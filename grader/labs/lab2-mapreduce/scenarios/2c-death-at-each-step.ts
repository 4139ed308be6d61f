import { defineScenario, strikeOneTask, type MapReduceStory } from '#kit/lab2';
import { followRun, strikeAfterEachKind } from '#kit/wide';

/** If no worker has crashed for this many ms, assume that no new kinds of event are coming. */
const LULL = 8000;

async function failOneTask(
  story: MapReduceStory,
  phase: 'map' | 'reduce',
  harm: 'death' | 'crash',
): Promise<void> {
  await strikeOneTask(story, phase, harm);
  await story.finishJob();
}

const CASES = {
  fourthKinds: {
    seeds: [1, 5, 9],
    every: 16,
    name: 'workers die at the 4th, 8th, … kind of event',
  },
  thirdKinds: {
    seeds: [2, 6, 10],
    every: 16,
    name: 'workers die at the 3rd, 7th, … kind of event',
  },
  secondKinds: {
    seeds: [3, 7, 11],
    every: 16,
    name: 'workers die at the 2nd, 6th, … kind of event',
  },
  firstKinds: {
    seeds: [4, 8, 12],
    every: 16,
    name: 'workers die at the 1st, 5th, … kind of event',
  },
  mapDeaths: { seeds: [13], every: 16, name: 'workers that start one map task die' },
  reduceDeaths: { seeds: [14], every: 16, name: 'workers that start one reduce task die' },
  mapRestarts: { seeds: [15], every: 16, name: 'workers that start one map task restart' },
  reduceRestarts: { seeds: [16], every: 16, name: 'workers that start one reduce task restart' },
};

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'the job finishes no matter when or how often workers crash.',
  note: '09-mapreduce#execute-again',
  shape: 'swarm',
  seeds: 16,
  cases: CASES,
  witnesses: { deaths: 'three workers crashed permanently, and the job finished' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    if (story.isCase(CASES.mapDeaths)) return failOneTask(story, 'map', 'death');
    if (story.isCase(CASES.reduceDeaths)) return failOneTask(story, 'reduce', 'death');
    if (story.isCase(CASES.mapRestarts)) return failOneTask(story, 'map', 'crash');
    if (story.isCase(CASES.reduceRestarts)) return failOneTask(story, 'reduce', 'crash');
    // Each run targets every fourth kind of message or save, so four runs cover them all.
    const turns = [CASES.firstKinds, CASES.secondKinds, CASES.thirdKinds, CASES.fourthKinds];
    const turn = turns.findIndex((one) => story.isCase(one));
    const lengths = Array.from({ length: dice.integer(3, 7) }, () => dice.integer(20, 60));
    story.startJob({ lengths, reducers: dice.integer(1, 3), workers: 7 });
    // Let all nodes start first, because the timing rules apply only after that.
    await story.sleep(0.01);
    const chosen = new Map<string, boolean>();
    const maxDeaths = story.workers.length - 1;
    const deaths = strikeAfterEachKind(followRun(story), {
      victims: story.workers,
      harms: ['death'],
      maxDeaths,
      maxDown: maxDeaths,
      chance(_nth, kind) {
        if (!chosen.has(kind)) chosen.set(kind, chosen.size % turns.length === turn);
        return chosen.get(kind) && !deaths.some((death) => death.kind === kind) ? 1 : 0;
      },
    });
    await story.untilBegun();
    for (let seen = -1; seen < deaths.length && !story.isDone;) {
      seen = deaths.length;
      await story.untilOrDone(() => deaths.length > seen, LULL);
    }
    story.witness('deaths', (await story.finishJob()) && deaths.length >= 3);
  },
});
