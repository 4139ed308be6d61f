import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Plugin } from 'esbuild';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { startAwakeTimer } from '../../../../util/awake-timer.ts';
import { GraderFault } from '../../../../util/grader-fault.ts';
import { BundleError } from '../../../../engine/parent/bundle/bundle-submission.ts';
import { runBundler } from '../../../../engine/parent/bundle/run-bundler.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import {
  readSubmission,
  type Submission,
} from '../../../../engine/parent/submission/submission.ts';
import { makeClass, unchanged } from '../../class/make-class.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { canSeeProcesses, listChildren, signal } from './processes.ts';

const lab = findLab('lab1');
const OVERFLOW = `let a: any;${'a='.repeat(480_000)}1;`;
const top = makeClass(
  {
    'Ana María 100%': unchanged,
    odd: (file, text) => (file === 'payments.ts' ? text + OVERFLOW : text),
  },
  createSharedFolder('class-'),
);
const read = (student: string) =>
  readSubmission(lab, path.join(top, 'submissions', student, 'labs', lab.folder, 'index.ts'));
afterEach(() => void vi.useRealTimers());

/** Runs a build, and injects a fault into the first `times` attempts by calling `mishap`. */
function buildWith(mishap: () => void, times: number) {
  let tries = 0;
  const plugin: Plugin = {
    name: 'mishap',
    setup: (hooks) =>
      hooks.onResolve({ filter: /./ }, () => {
        if (tries++ < times) mishap();
        return { external: true };
      }),
  };
  const stdin = { contents: 'import "x"; console.log(1 + 1)' };
  return runBundler(() => ({
    stdin,
    bundle: true,
    write: false,
    metafile: true,
    logLevel: 'silent',
    plugins: [plugin],
  }));
}

const signalBundler = (name: NodeJS.Signals) => (): void => {
  for (const pid of listChildren(process.pid, '--service')) signal(pid, name);
};

describe.runIf(canSeeProcesses)('a bundler', () => {
  test('that is killed twice is replaced twice', async () => {
    const { outputFiles } = await buildWith(signalBundler('SIGKILL'), 2);
    expect(outputFiles[0]?.text).toContain('console.log');
  });

  test('that is always killed is a grader fault, and the next build works', async () => {
    await expect(buildWith(signalBundler('SIGKILL'), Infinity)).rejects.toThrow(GraderFault);
    expect(await read('Ana María 100%')).not.toBeInstanceOf(Error);
  });

  test('that stays paused is replaced', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    const { outputFiles } = await buildWith(() => {
      signalBundler('SIGSTOP')();
      vi.advanceTimersByTime(21_000);
    }, 1);
    expect(outputFiles[0]?.text).toContain('console.log');
  });
});

test('a build keeps the process alive, in case the bundler dies', async () => {
  const started = vi.spyOn(globalThis, 'setInterval');
  let held = [false];
  await buildWith(() => (held = started.mock.results.map(({ value }) => value.hasRef())), 1);
  started.mockRestore();
  expect(held).toContain(true);
});

test('running out of file descriptors is a grader fault', async () => {
  const fail = (): never => {
    throw Object.assign(new Error('too many open files'), { code: 'EMFILE' });
  };
  await expect(buildWith(fail, Infinity)).rejects.toThrow(GraderFault);
});

test('code that always crashes the bundler fails only its own submission', async () => {
  const [odd, beside] = await Promise.all([read('odd'), read('Ana María 100%')]);
  expect(odd).toBeInstanceOf(BundleError);
  expect(String(odd)).toContain('so deeply nested');
  expect(beside).not.toBeInstanceOf(Error);
});

test("paths in source locations aren't URL-encoded", async () => {
  const { program } = (await read('Ana María 100%')) as Submission;
  const line = program.code.split('\n').findIndex((text) => text.includes('learnFrom(call)')) + 1;
  const [place] = program.mapStack(`    at f (submission.js:${line}:9)`);
  expect(place?.file).toMatch(/\/Ana María 100%\/labs\/lab1-rpc\/client\.ts$/);
});

test("time while the process is suspended doesn't count toward a timeout", async () => {
  const onLate = vi.fn<() => void>();
  const timer = startAwakeTimer(1500, onLate);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000);
  await sleep(1);
  expect(onLate).not.toHaveBeenCalled();
  await expect.poll(() => onLate).toHaveBeenCalledOnce();
  timer.cancel();
});
