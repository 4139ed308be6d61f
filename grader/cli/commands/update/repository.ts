/** A thin wrapper around the git commands that an update needs. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { updateError } from './course-update.ts';

export type TreeEntry = { readonly mode: string; readonly blob: string };
export type Tree = ReadonlyMap<string, TreeEntry>;

type GitOptions = {
  readonly input?: string | Buffer;
  readonly env?: Readonly<Record<string, string>>;
};

const MAX_OUTPUT_BYTES = 1 << 30;

/** Git hooks set these variables. Unset them so that git doesn't use the hook's repository. */
const HOOK_VARIABLES = {
  GIT_DIR: undefined,
  GIT_WORK_TREE: undefined,
  GIT_INDEX_FILE: undefined,
};

export class Repository {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** The repository rooted at this folder, if there is one and it has a commit. */
  static find(folder: string): Repository | undefined {
    const repository = new Repository(folder);
    const hasGit = fs.existsSync(path.join(folder, '.git'));
    return hasGit && repository.tryRun(['rev-parse', '--verify', 'HEAD']) ? repository : undefined;
  }

  /** Creates an empty repository to fetch into. */
  static create(folder: string): Repository {
    fs.mkdirSync(folder);
    const repository = new Repository(folder);
    repository.run(['init', '--quiet']);
    return repository;
  }

  /** Runs git and returns its status and raw output. @throws UsageError if git can't be started */
  start(args: readonly string[], { input = '', env }: GitOptions = {}) {
    const result = spawnSync('git', args, {
      cwd: this.folder,
      env: { ...process.env, ...HOOK_VARIABLES, LC_ALL: 'C', ...env },
      input,
      maxBuffer: MAX_OUTPUT_BYTES,
    });
    if (result.stdout) return result;
    throw updateError('This update needs git, which cannot be started. Get it at git-scm.com.');
  }

  /** Runs git and returns its output, or undefined if the command fails. */
  tryRun(args: readonly string[]): string | undefined {
    const { status, stdout } = this.start(args);
    return status === 0 ? `${stdout}`.trim() : undefined;
  }

  /** @throws UsageError */
  #read(args: readonly string[], options?: GitOptions): Buffer {
    const { status, stdout, stderr } = this.start(args, options);
    if (status === 0) return stdout;
    throw updateError(`git ${args[0]} failed: ${`${stderr}`.trim()}`);
  }

  /** Runs git and returns its output. @throws UsageError if the command fails */
  run(args: readonly string[], options?: GitOptions): string {
    return `${this.#read(args, options)}`.trimEnd();
  }

  readTree(commit: string): Tree {
    const rows = this.run(['ls-tree', '-r', '-z', commit]).matchAll(/(\d+) \w+ (\w+)\t([^\0]+)/g);
    return new Map([...rows].map(([, mode = '', blob = '', file = '']) => [file, { mode, blob }]));
  }

  /** Reads the staged version of every file. */
  readIndex(): Tree {
    const rows = this.run(['ls-files', '--stage', '-z']).matchAll(/(\d+) (\w+) \d\t([^\0]+)/g);
    return new Map([...rows].map(([, mode = '', blob = '', file = '']) => [file, { mode, blob }]));
  }

  /** Reads the contents of the wanted files, skipping any that aren't in the tree. */
  readFiles(tree: Tree, wanted: Iterable<string>): Map<string, Buffer> {
    const files = [...wanted].filter((file) => tree.has(file));
    const input = files.map((file) => `${tree.get(file)?.blob}\n`).join('');
    const output = this.#read(['cat-file', '--batch=%(objectsize)'], { input });
    const contents = new Map<string, Buffer>();
    let offset = 0;
    for (const file of files) {
      const start = output.indexOf('\n', offset) + 1;
      const size = Number(output.toString('utf8', offset, start));
      if (!Number.isInteger(size)) throw updateError(`git cannot read the contents of ${file}.`);
      contents.set(file, output.subarray(start, start + size));
      offset = start + size + 1;
    }
    return contents;
  }
}

/** The paths at which two trees differ. */
export const listDifferences = (a: Tree, b: Tree): string[] =>
  [...new Set([...a.keys(), ...b.keys()])].filter(
    (file) => a.get(file)?.blob !== b.get(file)?.blob || a.get(file)?.mode !== b.get(file)?.mode,
  );
