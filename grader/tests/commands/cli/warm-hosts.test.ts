/** A session's hosts live through many programs, and must give the results of new hosts. */
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { editSource } from '../../../tools/edit-source.ts';
import { IDLE, LACKS_TERMINAL, StudentCourse } from '../../support/cli/student-terminal.ts';

const course = new StudentCourse().shorten().shortenTimeout();

const CLIENT = 'labs/lab1-rpc/client.ts';
const HOOK = 'const number = nextNumber++;';

/** The programs whose grades are compared. */
const ENDINGS = {
  correct: `${HOOK} void number;`,
  repeatsIds: 'const number = nextNumber;',
  throws: `${HOOK} if (number > 1) throw new Error('oops');`,
};
const PROGRAMS = {
  ...ENDINGS,
  loops: `${HOOK} while (number > 0);`,
  loopsAsync: `${HOOK} void (async () => { for (;;) await 0; })();`,
  leaks: `${HOOK} for (const all: number[][] = []; ; ) all.push(Array<number>(1e5).fill(number));`,
  isSlow: `${HOOK} for (let i = 0; i < 3e6; i++) Math.sqrt(i);`,
  doesNotBuild: 'const number = (;',
};

const SAVES = fc.array(
  fc.record({
    program: fc.constantFrom(...Object.keys(PROGRAMS)),
    delay: fc.integer({ min: 0, max: 1200 }),
  }),
  { minLength: 5, maxLength: 8 },
);

const samples = await fc.sample(fc.noBias(SAVES), { seed: 186, numRuns: 6 });

function readSaved() {
  const { score, scenarios } = JSON.parse(course.read('.grades/lab1.json'));
  const failures = fs.globSync('.grades/failures/*', { cwd: course.folder }).toSorted();
  return {
    score,
    rows: scenarios.map((row) => ({ ...row, wall: 0 })),
    failures: failures.map((file) => course.read(file)),
  };
}

/** The part of a screen that is about this program, and not about the ones before it. */
const readVerdict = (screen) => [
  /^✓ Step A1 passes.*|^✗ [\w-]+ \(A1\)[^]*?Replay:.*/m.exec(screen)?.[0],
  /^RPC: .*/m.exec(screen)?.[0],
];

describe.skipIf(LACKS_TERMINAL)('after saves at random moments', () => {
  const endings = Object.keys(ENDINGS);
  const cases = samples.map((earlier, i) => ({ earlier, last: endings[i % endings.length] }));

  test('every kind of program is saved', () => {
    const saved = cases.flatMap(({ earlier }) => earlier.map(({ program }) => program));
    expect(new Set(saved)).toEqual(new Set(Object.keys(PROGRAMS)));
  });

  test.each(cases)('the last one ($last) gets the grade of a new command', async (saves) => {
    course.startOver();
    course.save('lab1a1');
    const answer = course.read(CLIENT);
    const save = (program) => course.write(CLIENT, editSource(answer, HOOK, PROGRAMS[program]));

    const session = course.openTerminal('start lab1a1 --jobs 2', { rows: 100 });
    await session.see('Step A1: match');
    for (const { program, delay } of saves.earlier) {
      save(program);
      await sleep(delay);
    }
    // A file of its own shows when the session has noticed the last save.
    session.forgetOutput();
    save(saves.last);
    course.write('labs/lab1-rpc/last.ts', '');
    await expect.poll(() => session.readOutput()).toMatch(/Grading .*last\.ts[^]*RPC: [^]*quit/);
    const warm = { screen: readVerdict(await session.see('RPC: ', IDLE)), ...readSaved() };
    session.send('q');
    await session.waitForEnd();

    fs.rmSync(course.path('.grades'), { recursive: true });
    const command = course.openTerminal('grade lab1a1', { rows: 100 });
    await command.waitForEnd();
    expect(warm.screen).not.toContain(undefined);
    expect(warm).toEqual({ screen: readVerdict(command.readScreen()), ...readSaved() });
  });
});
