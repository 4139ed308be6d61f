/** Fixtures: small course repositories and students' copies of them. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { main } from '../../../../cli/main.ts';
import { toOriginalPath } from '../../../../course/skeletons.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';
import { captureOutput } from '../../../support/capture-output.ts';

/** File contents by path. An undefined value deletes the file. */
export type Texts = Readonly<Record<string, string | undefined>>;

export class Folder {
  readonly top: string;

  constructor(top: string) {
    this.top = top;
  }

  /** Creates an empty folder that is removed when the test ends. */
  static create(): Folder {
    const top = path.join(createTestFolder('update-'), 'Élève n° 1');
    fs.mkdirSync(top);
    return new Folder(top);
  }

  path(file: string): string {
    return path.join(this.top, file);
  }

  read(file: string): string | undefined {
    return fs.existsSync(this.path(file)) ? fs.readFileSync(this.path(file), 'utf8') : undefined;
  }

  write(texts: Texts): this {
    for (const [file, text] of Object.entries(texts)) {
      fs.mkdirSync(path.dirname(this.path(file)), { recursive: true });
      if (text === undefined) fs.rmSync(this.path(file), { recursive: true });
      else fs.writeFileSync(this.path(file), text);
    }
    return this;
  }

  /** Reads every file outside .git, .grades and node_modules. */
  readAll(folder = '.'): Texts {
    const entries = fs.readdirSync(this.path(folder), { withFileTypes: true });
    const all = entries
      .filter(({ name }) => !['.git', '.grades', 'node_modules'].includes(name))
      .flatMap((entry) => {
        const file = path.posix.join(folder, entry.name);
        return entry.isDirectory() ? Object.entries(this.readAll(file)) : [[file, this.read(file)]];
      });
    return Object.fromEntries(all) as Texts;
  }

  git(...args: readonly string[]): string {
    const settings = ['user.name=x', 'user.email=x@example.org', 'commit.gpgsign=false'];
    const all = [...settings.flatMap((one) => ['-c', one]), ...args];
    return execFileSync('git', all, { cwd: this.top, encoding: 'utf8', stdio: 'pipe' }).trimEnd();
  }

  commit(texts: Texts = {}): this {
    if (!fs.existsSync(this.path('.git'))) this.git('init', '--initial-branch=main');
    this.write(texts).git('add', '--all');
    this.git('commit', '--message', 'Work');
    return this;
  }

  clone(...options: readonly string[]): Folder {
    const clone = Folder.create();
    clone.git('clone', ...options, `file://${this.top}`, '.');
    return clone;
  }

  copy(): Folder {
    const copy = Folder.create();
    fs.cpSync(this.top, copy.top, { recursive: true });
    return copy;
  }

  /** Updates this folder with the current course's `update` command. */
  async update(...args: readonly string[]): Promise<{ code: number; out: string }> {
    const update = () => main(['update', ...args, '--into', this.top]);
    const { code, lines } = await captureOutput(update, ['log', 'error']);
    const out = lines.join('\n').replace(`folder is ${this.top}`, 'folder is FOLDER');
    return { code, out: out.replaceAll(/\d{4}-[\d-]+T[\d.-]+Z/g, 'TIME') };
  }
}

export const [CLIENT, SERVER] = ['labs/lab1-rpc/client.ts', 'labs/lab1-rpc/server.ts'];
export const [TYPES, GRADER] = ['labs/lab1-rpc/types.ts', 'grader/engine/parent/grade.ts'];

export const withSkeleton = (file: string, text: string): Texts => ({
  [file]: text,
  [toOriginalPath(file, 'skeletons')]: text,
});

export const withVersion = (version: string, node?: string): Texts => ({
  'package.json': JSON.stringify({
    name: 'partial-failure',
    version,
    dependencies: {},
    engines: node && { node },
  }),
});

const describeCourse = (version: string): Texts => ({
  ...withVersion(version),
  ...withSkeleton(CLIENT, `// The client.\n// Step A1 of ${version}.\n`),
  ...withSkeleton(SERVER, `// The server of ${version}.\n`),
  [TYPES]: `types ${version}\n`,
  [toOriginalPath(TYPES, 'given')]: `types ${version}\n`,
  [GRADER]: `grader ${version}\n`,
  'grader/start.mjs': '',
  'package-lock.json': `lock ${version}\n`,
  '.gitignore': '.grades/\n',
});

export const createCourse = (): Folder =>
  Folder.create().commit({ ...describeCourse('1.9.0'), 'notes/old/note.md': 'old\n' });

/** Commits the next release, which changes every kind of file, deletes a file, and adds a lab. */
export const releaseNext = (course: Folder): Folder =>
  course.commit({
    ...describeCourse('1.10.0'),
    ...withSkeleton('labs/lab7-new/first.ts', '// New.\n'),
    'notes/old': undefined,
  });
