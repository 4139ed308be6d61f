/** Measures the cost of reading an upload: at two allowed sizes, and far over the limits. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { packTar } from 'modern-tar';
import { ROOT } from '../../course/paths.ts';
import type { UploadCost } from './uploads-child.ts';

/** The limit on how much CPU time and memory may grow with ten times the input. */
const MAX_RATIO = 12;
/**
 * The limit on the time to reject an oversized upload, relative to the time to read an upload of
 * 60,000 files (about a third of the maximum allowed).
 */
const MAX_REFUSAL_RATIO = 4;
const BASELINE = 'files in a zip';

type Files = Record<string, Uint8Array>;

const NOTHING = new Uint8Array();
const PROGRAM: Files = { 'client.ts': Buffer.from('export {};\n') };

const zip = (files: Files): Uint8Array => zipSync(files, { level: 0 });

const createFiles = (
  count: number,
  name: (i: number) => string,
  content: Uint8Array = NOTHING,
): Files => Object.fromEntries(Array.from({ length: count }, (_, i) => [name(i), content]));

/** Returns a single tar entry, without the end-of-archive marker. */
async function createTarFile(name: string, size: number): Promise<Buffer> {
  const tar = await packTar([{ header: { name, size }, body: Buffer.alloc(size, ' ') }]);
  return Buffer.from(tar.subarray(0, -1024));
}

/** Creates a tar.gz with a program and at least `count` copies of a file of `size` bytes. */
async function createTar(count: number, size: number): Promise<Buffer> {
  const [program, file] = [await createTarFile('client.ts', 1), await createTarFile('a/b', size)];
  const perMember = Math.min(count, Math.ceil(1e6 / file.length));
  const member = gzipSync(Buffer.concat(Array.from({ length: perMember }, () => file)));
  const members = Array.from({ length: Math.ceil(count / perMember) }, () => member);
  return Buffer.concat([gzipSync(program), ...members, gzipSync(Buffer.alloc(1024))]);
}

function createImports(times: number): Files {
  const mentions = Array.from({ length: 200 * times }, (_, i) => `// './d/m${i}'\n`).join('');
  return { 'client.ts': Buffer.from(mentions), ...createFiles(2000 * times, (i) => `d/f${i}.txt`) };
}

/** Generators for a student's upload. `times` is the scale factor, 1 or 10. */
const SHAPES: Readonly<Record<string, (times: number) => Files | Promise<Files>>> = {
  'imports in a zip': (times) => ({ 'a.zip': zip(createImports(times)) }),
  'imports in a folder': createImports,
  'files in a zip': (times) => ({
    'a.zip': zip({ ...PROGRAM, ...createFiles(6000 * times, (i) => `d/${i}`) }),
  }),
  'folders in a zip': (times) => ({
    'a.zip': zip({ ...PROGRAM, ...createFiles(500 * times, (i) => `${i}/${'a/'.repeat(25)}x`) }),
  }),
  'files in a tar.gz': async (times) => ({ 'a.tgz': await createTar(15_000 * times, 0) }),
  'bytes in a tar.gz': async (times) => ({ 'a.tgz': await createTar(2 * times, 20e6) }),
};

const BOMBS: Readonly<Record<string, () => Files | Promise<Files>>> = {
  'paths of 32,000 folders': () => ({
    'a.zip': zip({ ...PROGRAM, ...createFiles(400, (i) => `${i}/${'a/'.repeat(32_000)}x`) }),
  }),
  '600,000 folders in a zip': () => ({
    'a.zip': zip({ ...PROGRAM, ...createFiles(20_000, (i) => `${i}/${'a/'.repeat(29)}x`) }),
  }),
  'four zips of 60,000 files': () => {
    const inner = zip(createFiles(60_000, (i) => `d/${i}`));
    return { 'a.zip': zip(createFiles(4, (i) => `${i}.zip`, inner)) };
  },
  '2 million files in a tar.gz': async () => ({ 'a.tgz': await createTar(2e6, 0) }),
  'three tar.gz of 450 MB': async () => {
    const tar = await createTar(9, 50e6);
    return createFiles(3, (i) => `${i}.tgz`, tar);
  },
};

/** Measures one upload in a new process, so that earlier ones don't affect its memory usage. */
async function measure(files: Files, isRefused: boolean): Promise<UploadCost> {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'uploads-'));
  try {
    for (const [name, content] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(top, 'ada', name)), { recursive: true });
      fs.writeFileSync(path.join(top, 'ada', name), content);
    }
    const args = ['--import', 'tsx', 'grader/tools/bench/uploads-child.ts', top];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: ROOT });
    const cost = JSON.parse(stdout) as UploadCost;
    if (cost.hasProgram === isRefused) throw new Error(`the wrong outcome: ${stdout}`);
    return cost;
  } finally {
    fs.rmSync(top, { recursive: true, force: true });
  }
}

export type UploadResult = { readonly text: string; readonly isFine: boolean };

const formatCost = ({ seconds, megabytes }: UploadCost): string =>
  `${seconds.toFixed(2)} s and ${megabytes.toFixed(0)} MB`;

export async function benchUploads(): Promise<UploadResult[]> {
  const results: UploadResult[] = [];
  let baseline = Number.NaN;
  for (const [name, create] of Object.entries(SHAPES)) {
    const small = await measure(await create(1), false);
    const large = await measure(await create(10), false);
    if (name === BASELINE) baseline = large.seconds;
    const [time, memory] = [large.seconds / small.seconds, large.megabytes / small.megabytes];
    const text =
      `ten times the ${name} take ${formatCost(large)}: ${time.toFixed(1)} × the time and ` +
      `${memory.toFixed(1)} × the memory (at most ${MAX_RATIO} ×)`;
    results.push({ text, isFine: Math.max(time, memory) <= MAX_RATIO });
  }
  for (const [name, create] of Object.entries(BOMBS)) {
    const cost = await measure(await create(), true);
    const ratio = cost.seconds / baseline;
    const text =
      `${name} are refused after ${formatCost(cost)}: ${ratio.toFixed(1)} × the time of 60,000 ` +
      `${BASELINE} (at most ${MAX_REFUSAL_RATIO} ×)`;
    results.push({ text, isFine: ratio <= MAX_REFUSAL_RATIO });
  }
  return results;
}
