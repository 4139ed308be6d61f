import fs from 'node:fs';
import path from 'node:path';
import { BundleError } from '../../engine/parent/bundle/bundle-submission.ts';
import { openLabPool } from '../../engine/parent/grade.ts';
import { solutionEntry } from '../../course/paths.ts';
import { runConcurrently } from '../../util/run-concurrently.ts';
import { readSubmission } from '../../engine/parent/submission/submission.ts';
import { chooseScenarios } from '../../engine/parent/scenarios/choose-scenarios.ts';
import type { GradeTarget, Lab } from '../../kit/manifest.ts';
import { readBehavior, type Behaviors } from './behavior.ts';
import { listAnswerPrograms } from './list-answer-programs.ts';
import type { ClassSubmission } from '../../uploads/download/read-download.ts';
import { unpackLabs } from '../../uploads/submission/unpack-labs.ts';
import { createSeed } from '../../engine/protocol/seeds.ts';

/** The number of events to keep per run. More wouldn't improve the comparison. */
const MAX_EVENTS = 3000;

/** After this many hangs, skip a program's remaining scenarios. Each hang takes seconds. */
const MAX_HANGS = 3;

export type ObserveOptions = { readonly only?: string; readonly jobs?: number | undefined };

async function observeFiles(
  lab: Lab,
  files: Readonly<Record<string, string>>,
  observe: (entry: string) => Promise<Behaviors>,
): Promise<Behaviors> {
  const top = unpackLabs({ [lab.id]: files });
  try {
    return await observe(path.join(top, 'labs', lab.folder, 'index.ts'));
  } finally {
    fs.rmSync(top, { recursive: true, force: true });
  }
}

/** Creates an observer that runs each scenario once per program, always with the same seed. */
export async function createObserver(target: GradeTarget, { only, jobs }: ObserveOptions) {
  const { lab } = target;
  const { workers, suite } = await openLabPool(lab, jobs);
  const chosen = chooseScenarios(suite, target, only);

  async function observe(entry: string): Promise<Behaviors> {
    const submission = await readSubmission(lab, entry, 'solution');
    if (submission instanceof BundleError) return new Map();
    const behaviors = new Map<string, readonly string[]>();
    let hangs = 0;
    await runConcurrently(chosen, workers.jobs, async ({ id }) => {
      if (hangs >= MAX_HANGS) return;
      const settled = await workers.run(submission.forScenario(id), {
        type: 'run',
        scenario: id,
        seeds: [{ number: 1, seed: createSeed(id, 1, 'behaviour') }],
        keepGoing: true,
        rerunRate: 0,
        tailSize: MAX_EVENTS,
        tracesPasses: true,
      });
      if (settled.kind === 'hung') hangs++;
      const run =
        settled.kind === 'result'
          ? (settled.result.failures[0] ?? settled.result.passing)
          : undefined;
      behaviors.set(id, readBehavior(run?.tail ?? []));
    });
    return behaviors;
  }

  return {
    /** Records the messages that a student's program sends. */
    observeSubmission: ({ labs }: ClassSubmission): Promise<Behaviors> =>
      observeFiles(lab, labs[lab.id] ?? {}, observe),
    async observeAnswers(): Promise<Behaviors[]> {
      const observed: Behaviors[] = [];
      for (const program of listAnswerPrograms(target))
        observed.push(await observeFiles(lab, Object.fromEntries(program), observe));
      return observed;
    },
    observeSolution: (): Promise<Behaviors> => observe(solutionEntry(lab)),
    end: (): void => workers.end(),
  };
}
