import { expect, test } from 'vitest';
import { createRandom } from '../../../../../labs/harness/data/random.ts';
import type { Part } from '../../../../kit/manifest.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { Student, type Habits, type Mistake } from './student.ts';
import { createWorkspace } from './workspace.ts';

const SEEDS = [1, 2];

/** Each mistake is made in its own step, or in a later one of the same part. */
function chooseHabits(seed: string, parts: readonly Part[], mistakes: readonly Mistake[]): Habits {
  const random = createRandom(seed, 'habits');
  const steps = parts.flatMap((part) => part.steps.map(({ id }) => id));
  const chooseStep = ({ step }: Mistake): string => {
    const candidates = steps.filter((id) => id >= step && id[0] === step[0]);
    return candidates[Math.floor(random() * candidates.length)];
  };
  return {
    early: steps.filter((id) => !id.endsWith('1') && random() < 0.4),
    mistakes: Object.fromEntries(mistakes.map((mistake) => [chooseStep(mistake), mistake])),
    deletesTodos: random() < 0.5,
    skipsSecondLook: true,
  };
}

/** A tidy student does the whole lab. Untidy ones stop after the last part that has a mistake. */
export function testLab(labId: string, mistakes: readonly Mistake[]): void {
  const lab = findLab(labId);
  const required = lab.parts.filter(({ challenge }) => !challenge);

  test('the printed commands lead through every part to 100 points', async () => {
    const transcript = await new Student(lab, await createWorkspace()).finish(required);
    expect(transcript).toContain(`Lab ${labId.slice(3)} is complete.`);
    expect(transcript).toContain(`${lab.title}: 100/100`);
  });

  test.each(SEEDS)('an untidy student hears of every failure, on seed %i', async (seed) => {
    const parts = required.filter(({ id }) => mistakes.some(({ step }) => step > id));
    const habits = chooseHabits(`${labId} ${seed}`, parts, mistakes);
    const transcript = await new Student(lab, await createWorkspace(), habits).finish(parts);
    expect(transcript).toContain('Fixed since the last grade');
  });
}
