import { afterEach, describe, expect, test, vi } from 'vitest';
import { FORMAT_NAMES, FORMATS } from '../../../../formats/index.ts';
import { writeSummary } from '../../../../formats/github.ts';
import { finishGrade, grade, solutionEntry, type Grade } from '../../../../engine/parent/grade.ts';
import { findMemoryLimit } from '../../../../engine/parent/pool/memory-limit.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { createReport } from '../../../../practice/saved/grade-reports.ts';
import { hideScenarios } from '../../../../engine/parent/score/hide-scenarios.ts';
import type { CustomSuite } from '../../../../suites/load-suite.ts';
import { Classroom50, Ctrf, Gradescope, PrairieLearn } from '../../../support/formats/schemas.ts';
import { canSeeProcesses, listChildren, signal } from './processes.ts';
import { exitCode } from '../../../../cli/commands/grade/exit-code.ts';

const lab = findLab('lab1');
afterEach(() => void vi.useRealTimers());

/** Grades one scenario, and calls `mishap` on the first `times` hosts that start. */
async function gradeWith(mishap: (host: number) => void, times: number): Promise<Grade> {
  const before = listChildren(process.pid, 'host.mjs');
  const hit: number[] = [];
  let timer: NodeJS.Timeout | undefined;
  const look = (): void => {
    const host = listChildren(process.pid, 'host.mjs').find(
      (pid) => ![...before, ...hit].includes(pid),
    );
    if (host !== undefined && hit.push(host)) mishap(host);
    if (hit.length < times) timer = setTimeout(look, 10);
  };
  look();
  const options = { target: { lab }, entry: solutionEntry(lab), only: '1a-first-call', jobs: 1 };
  const result = await finishGrade(grade(options)).finally(() => clearTimeout(timer));
  expect(hit.length).toBeGreaterThanOrEqual(Math.min(times, 3));
  return result;
}

const kill = (host: number): void => signal(host, 'SIGKILL');
const url = 'https://example.org/1';
const env = { CLASSROOM: 'ds', SUBMISSION_TAG: 't', COMMIT_URL: url, RELEASE_URL: url };
const context = { env, started: 0, ended: 1 };

describe.runIf(canSeeProcesses)('a host', () => {
  test('that is killed twice costs no points', async () => {
    const result = await gradeWith(kill, 2);
    expect(exitCode(result.rows, result)).toBe(0);
  });

  test('that stays paused is replaced', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    const result = await gradeWith((host) => {
      signal(host, 'SIGSTOP');
      vi.advanceTimersByTime(61_000);
    }, 1);
    expect(exitCode(result.rows, result)).toBe(0);
  });

  test('that is always killed gives "not graded" in every format, even if hidden', async () => {
    const result = await gradeWith(kill, Infinity);
    expect(exitCode(result.rows, result)).toBe(2);
    const manifest = { shows: 'nothing', showsFor: {} } as unknown as CustomSuite['manifest'];
    for (const report of [result, hideScenarios(result, { manifest })].map(createReport)) {
      const read = (format: keyof typeof FORMATS): unknown =>
        JSON.parse(FORMATS[format](report, context));
      for (const write of [...FORMAT_NAMES.map((name) => FORMATS[name]), writeSummary])
        expect(write(report, context)).toMatch(/Not graded: 1 scenario .* not your fault/);
      expect(PrairieLearn.parse(read('prairielearn')).gradable).toBe(false);
      expect(Gradescope.parse(read('gradescope')).extra_data).toEqual({ not_graded: true });
      expect(Ctrf.parse(read('ctrf')).results.summary.failed).toBe(1);
      expect(Classroom50.parse(read('classroom50')).tests[0]?.passed).toBe(false);
      expect(FORMATS.csv(report, context)).toContain('lab1,,total,,3,not graded,');
    }
  });
});

test("a host's memory limit fits its container, and is at most 1 GiB", () => {
  const limits = [0, 256, 768, 1024, 8192].map((mib) => findMemoryLimit('', mib * 2 ** 20));
  expect(limits).toEqual([1024, 512, 512, 768, 1024]);
  expect(findMemoryLimit('512', 0)).toBe(512);
  expect(() => findMemoryLimit('1G', 0)).toThrow('needs a number from 512 to 1024');
});
