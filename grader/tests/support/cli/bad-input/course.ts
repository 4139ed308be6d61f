import { spawn, type ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../../../course/paths.ts';
import { linkPackages } from '../../link-packages.ts';
import { skipTypeCheck, useOneHost, WITHOUT_CERTIFICATES } from '../../quick-start.ts';
import { createSharedFolder } from '../../temp-folder.ts';
import { editFile } from '../../../../tools/edit-source.ts';
import { readSampleFile, readSampleProgram } from '../../sample-program.ts';

/** A command's exit code and combined output. */
export type CommandOutput = { readonly code: number | null; readonly out: string };

const COPIED = ['grader', 'labs', 'solutions', 'package.json', 'tsconfig.json'];
const LAB = 'labs/lab1-rpc';

/**
 * A private copy of the course with Lab 1 solved, in a folder whose name has accents and spaces.
 * Tests can edit and grade it freely. Create it outside tests and hooks: it is removed after the
 * file's last test.
 */
export class Course {
  readonly folder: string;

  constructor() {
    this.folder = path.join(createSharedFolder('course-'), 'Élève n° 1');
    for (const name of COPIED)
      fs.cpSync(path.join(ROOT, name), path.join(this.folder, name), {
        recursive: true,
        filter: (file) => path.basename(file) !== 'node_modules',
      });
    linkPackages(this.folder);
    // Reports include the version, so pin it to keep the expected output stable across releases.
    const about = this.read('package.json').replace(/"version": ".*"/, '"version": "1.5.0"');
    this.write('package.json', about);
    for (const [file, text] of Object.entries(readSampleProgram({ folder: 'lab1-rpc' })))
      this.write(file, text);
    this.write(`${LAB}/asking.ts`, readSampleFile(`${LAB}/client.ts`));
    this.change(`${LAB}/durable-client.ts`, "'./client.ts'", "'./asking.ts'");
  }

  path(file: string): string {
    return path.join(this.folder, file);
  }

  read(file: string): string {
    return fs.readFileSync(this.path(file), 'utf8');
  }

  write(file: string, text: string): void {
    fs.writeFileSync(this.path(file), text);
  }

  /** Replaces text in a file. Throws if `from` isn't found. */
  change(file: string, from: string | RegExp, to: string): void {
    editFile(this.path(file), from, to);
  }

  /** Speeds up tests by lowering the seed counts, the event limit and the memory limit. */
  shorten(): this {
    this.change('grader/labs/lab1-rpc/lab.ts', /seeds: .*/, 'seeds: { story: 1, swarm: 4 },');
    this.change('labs/harness/world/world-core.ts', '2_000_000', '100_000');
    this.change(
      'grader/engine/host/sandbox/watchdog.ts',
      '> memoryMib * 2 ** 20',
      '> 640 * 2 ** 20',
    );
    return this;
  }

  /** Detects hangs sooner. Don't use it with slow code, which may time out on a busy machine. */
  shortenTimeout(): this {
    this.change(
      'grader/engine/protocol/limits.ts',
      'HANG_TIMEOUT_MS = 5000',
      'HANG_TIMEOUT_MS = 2000',
    );
    return this;
  }

  skipTypeCheck(): this {
    skipTypeCheck(this.folder);
    return this;
  }

  useOneHost(): this {
    useOneHost(this.folder);
    return this;
  }

  /** Starts Node as a terminal would. */
  node(args: readonly string[]): ChildProcess {
    const env = { ...process.env, ...WITHOUT_CERTIFICATES };
    return spawn(process.execPath, [...args], {
      cwd: this.folder,
      // npm sets INIT_CWD to the folder that the command was run from.
      env: { ...env, INIT_CWD: this.folder, NO_COLOR: '1', LC_ALL: 'C.UTF-8' },
      stdio: ['pipe', 'pipe', 'pipe'],
      // Use a separate process group, as a shell does, so that Ctrl-C reaches every child.
      detached: true,
    });
  }

  /** Starts the CLI. `nodeFlags` are passed to Node itself. */
  start(args: readonly string[], nodeFlags: readonly string[] = []): ChildProcess {
    return this.node([...nodeFlags, this.path('grader/start.mjs'), ...args]);
  }

  run(args: readonly string[], nodeFlags: readonly string[] = []): Promise<CommandOutput> {
    return collectOutput(this.start(args, nodeFlags));
  }
}

/** Progress lines, which appear only when a busy machine makes grading slow. */
const PROGRESS_LINE = /^… (still grading|\|).*\n/gm;

/**
 * Matches the notice about cached results. Whether it appears depends on earlier tests.
 */
const CACHED_RESULTS = /^Some results came from the cache.*\n/gm;

/** Removes the Node version from a report's first line. */
export const withoutNodeVersion = (text: string): string =>
  text.replaceAll(/ {2}Node [\d.]+$/gm, '');

/** Collects a child process's output until it exits. */
export function collectOutput(child: ChildProcess): Promise<CommandOutput> {
  let out = '';
  child.stdout?.on('data', (data: Buffer) => (out += data.toString()));
  child.stderr?.on('data', (data: Buffer) => (out += data.toString()));
  return new Promise((resolve) =>
    child.on('close', (code) =>
      resolve({
        code,
        out: withoutNodeVersion(out.replaceAll(PROGRESS_LINE, '').replaceAll(CACHED_RESULTS, '')),
      }),
    ),
  );
}
