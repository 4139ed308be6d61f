import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ROOT } from '../../../course/paths.ts';
import type { GradeReport } from '../../../practice/saved/grade-reports.ts';
import { linkPackages } from '../link-packages.ts';
import { skipTypeCheck, useOneHost } from '../quick-start.ts';
import { MISTAKE, typeCommand, unpackRelease, type Printed } from './recording.ts';
import { editFile } from '../../../tools/edit-source.ts';

const COPIED = ['grader', 'labs', 'solutions', 'package.json', 'tsconfig.json', 'vitest.config.ts'];
const LIKE_NODE_MODULES = 'grader/course/install/like-node/node_modules';

/** A clone that was used with an earlier release and then updated to the current course. */
export class UpdatedClone {
  readonly folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'updated-')));
  /** The user's files from the release. */
  files: readonly string[];
  #release: string;

  constructor(release: string) {
    const filter = (file: string): boolean => !/^(tests|node_modules)$/.test(path.basename(file));
    for (const name of COPIED)
      fs.cpSync(path.join(ROOT, name), this.path(name), { recursive: true, filter });
    fs.cpSync(path.join(ROOT, 'notes'), this.path('notes'), { recursive: true });
    linkPackages(this.folder);
    fs.symlinkSync(path.join(ROOT, LIKE_NODE_MODULES), this.path(LIKE_NODE_MODULES), 'junction');
    skipTypeCheck(this.folder);
    useOneHost(this.folder);
    this.#release = release;
    this.files = unpackRelease(release, this.folder);
  }

  path(file: string): string {
    return path.join(this.folder, file);
  }

  read(file: string): string {
    return fs.readFileSync(this.path(file), 'utf8');
  }

  /** Restores the files recorded from the release, or replaces them with a different release's. */
  reset(release: string = this.#release): void {
    for (const file of release === this.#release ? [] : this.files) {
      const original = path.join(ROOT, file);
      if (fs.existsSync(original)) fs.cpSync(original, this.path(file));
      else fs.rmSync(this.path(file), { force: true });
    }
    for (const folder of ['.grades', 'released'])
      fs.rmSync(this.path(folder), { recursive: true, force: true });
    this.#release = release;
    this.files = unpackRelease(release, this.folder);
  }

  /** Plants the bug that produced the saved failures. */
  makeMistake({ file, correct, wrong }: Record<keyof typeof MISTAKE, string> = MISTAKE): void {
    editFile(this.path(file), correct, wrong);
  }

  type(line: string, isEnough?: (stdout: string) => boolean): Promise<Printed> {
    return typeCommand(this.folder, line, isEnough);
  }

  /** Runs `npm run grade LINE`, which must print no warning, and returns the report. */
  async grade(line: string): Promise<GradeReport> {
    const { stdout, stderr } = await this.type(`grade ${line} --json --jobs 1`);
    if (stderr) throw new Error(stderr);
    return JSON.parse(stdout) as GradeReport;
  }

  remove(): void {
    fs.rmSync(this.folder, { recursive: true, force: true });
  }
}
