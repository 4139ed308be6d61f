import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import {
  bundleSubmission,
  BundleError,
} from '../../../../engine/parent/bundle/bundle-submission.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { handIn } from '../../../programs/engine/cheats/hand-in.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

const lab = findLab('lab1');
const given = { folder: lab.folder, files: lab.given };

/**
 * Functions that create something other than a regular file. Reading the link or pipe would hang.
 */
const ODD: Readonly<Record<string, (place: string) => void>> = {
  'a link': (place) => fs.symlinkSync('/dev/zero', place),
  'a pipe or a device': (place) => void execFileSync('mkfifo', [place]),
  'a folder': (place) => void fs.mkdirSync(place),
};
const kinds = Object.keys(ODD);

/** A correct submission in which `file` is replaced with one of the `ODD` kinds. */
function withOdd(kind: string, file: string): string {
  const folder = createTestFolder('inbox-');
  const entry = handIn(lab, folder);
  fs.rmSync(path.join(folder, file), { force: true });
  ODD[kind]?.(path.join(folder, file));
  return entry;
}

const sentencesOf = (error: unknown): string =>
  error instanceof BundleError ? error.messages.join('\n') : String(error);

test.skipIf(process.platform === 'win32').each(kinds)(
  '%s in place of a student file is rejected, with its name',
  async (kind) => {
    const said = await bundleSubmission(withOdd(kind, 'payments.ts'), given).then(
      () => 'read',
      sentencesOf,
    );
    expect(said).toMatch(
      kind === 'a link' ? /cannot import "\.\/payments\.ts"/ : `payments.ts is ${kind}`,
    );
  },
);

test.skipIf(process.platform === 'win32').each(kinds)(
  "%s in place of a given file is replaced by the course's copy",
  async (kind) => {
    expect((await bundleSubmission(withOdd(kind, 'types.ts'), given)).replaced).toContain(
      'types.ts',
    );
  },
);

test.skipIf(process.platform === 'win32').each(kinds)(
  '%s named package.json or tsconfig.json is never read',
  async (kind) => {
    for (const file of ['package.json', 'tsconfig.json'])
      expect((await bundleSubmission(withOdd(kind, file), given)).replaced).toEqual([]);
  },
);

test("a computed import that could match any file doesn't hang the bundler", async () => {
  const folder = createTestFolder('inbox-');
  const line = 'export const f = (x: string): unknown => require(`../../../../../${x}/${x}.ts`);';
  const change = () => ({ 'payments.ts': `declare const require: (x: string) => 1;\n${line}\n` });
  // The bundler searches the disk until it times out, so make the timer run five times as fast.
  const { setInterval: repeat } = globalThis;
  const timers = vi.spyOn(globalThis, 'setInterval');
  timers.mockImplementation(((tick: () => void, ms: number) =>
    repeat(() => Array.from({ length: 5 }, tick), ms)) as typeof repeat);
  const said = await bundleSubmission(handIn(lab, folder, { change }), given).then(
    () => 'read',
    sentencesOf,
  );
  timers.mockRestore();
  expect(said).toContain('payments.ts:2: require(…) or import(…) of a computed path');
});
