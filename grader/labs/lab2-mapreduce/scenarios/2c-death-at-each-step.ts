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

/** Each case targets every fourth kind of message or save, so four runs cover them all. */
const everyFourthKind = (ordinals: string, seed: number) => ({
  seeds: [seed, seed + 4, seed + 8],
  every: 16,
  name: `workers die at the ${ordinals}, … kind of event`,
});

const CASES = {
  fourthKinds: everyFourthKind('4th, 8th', 1),
  thirdKinds: everyFourthKind('3rd, 7th', 2),
  secondKinds: everyFourthKind('2nd, 6th', 3),
  firstKinds: everyFourthKind('1st, 5th', 4),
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
