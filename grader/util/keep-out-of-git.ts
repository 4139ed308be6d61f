/** Keeps files that contain grades or a salt out of git. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { groupBy } from './group-by.ts';
import { quoteForShell } from './quote-for-shell.ts';
import { toPosixPath } from './to-posix-path.ts';
import { UsageError } from './usage-error.ts';

/** Lists a folder and those above it, as far as they exist. */
function listAncestors(folder: string): string[] {
  const parent = path.dirname(folder);
  const above = parent === folder ? [] : listAncestors(parent);
  return fs.existsSync(folder) && fs.statSync(folder).isDirectory() ? [folder, ...above] : above;
}

const runGit = (folder: string, args: readonly string[], input = '') =>
  spawnSync('git', args, {
    cwd: folder,
    input,
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
  });

const reportUnconfirmed = (folder: string, reason: string): UsageError =>
  new UsageError(
    `${folder} is in a git repository, and git can't confirm that it ignores the grades and the ` +
      `salt there.\n${reason.trim()}`,
  );

/** A git repository, seen from one of its folders. That folder doesn't have to exist yet. */
class Repository {
  readonly #top: string;
  /** The folder's path from the top, with a final slash unless it's empty. */
  readonly #prefix: string;
  readonly excludeFile: string;

  private constructor(top: string, prefix: string, excludeFile: string) {
    this.#top = top;
    this.#prefix = prefix;
    this.excludeFile = excludeFile;
  }

  /** @throws UsageError if git is missing, or refuses to read the repository */
  static find(folder: string): Repository | undefined {
    const [existing = folder] = listAncestors(folder);
    const real = fs.realpathSync(existing);
    if (!listAncestors(real).some((one) => fs.existsSync(path.join(one, '.git')))) return undefined;

    const query = ['rev-parse', '--show-toplevel', '--show-prefix', '--git-path', 'info/exclude'];
    const { error, status, stdout, stderr } = runGit(real, query);
    if (error) throw reportUnconfirmed(folder, "Git isn't on the PATH. Install it, and try again.");
    if (stderr.includes('not a git repository')) return undefined;
    if (status !== 0) throw reportUnconfirmed(folder, stderr);
    const [top = '', prefix = '', excludeFile = ''] = stdout.split('\n');
    const missing = toPosixPath(path.relative(existing, folder));
    return new Repository(
      top,
      prefix + (missing && `${missing}/`),
      path.resolve(real, excludeFile),
    );
  }

  /** Whether the folder is inside a copy of the course, which students may be given. */
  get hasLabs(): boolean {
    const above = this.#prefix.split('/').map((_, i, names) => names.slice(0, i));
    return above.some((names) => fs.existsSync(path.join(this.#top, ...names, 'labs')));
  }

  /** Runs a command that prints paths. @throws UsageError */
  #listPaths(args: readonly string[], input?: string): string[] {
    const { status, stdout, stderr } = runGit(this.#top, args, input);
    // check-ignore exits with 1 if it finds nothing.
    if (status !== 0 && status !== 1) throw reportUnconfirmed(this.#top, stderr);
    return stdout.split('\0');
  }

  /** Returns those of these files and folders that git tracks. */
  listTracked(names: readonly string[]): string[] {
    const paths = names.map((name) => this.#prefix + name);
    const tracked = this.#listPaths(['--literal-pathspecs', 'ls-files', '-z', '--', ...paths]);
    return names.filter((_, i) => tracked.some((one) => `${one}/`.startsWith(`${paths[i]}/`)));
  }

  /** Returns those of these files that `git add` wouldn't skip. They don't have to exist. */
  listExposed(names: readonly string[]): string[] {
    const paths = names.map((name) => `./${this.#prefix}${name}`);
    const command = ['check-ignore', '--no-index', '-z', '--stdin'];
    const ignored = this.#listPaths(command, paths.map((one) => `${one}\0`).join(''));
    return names.filter((_, i) => !ignored.includes(paths[i] ?? ''));
  }

  /** Adds patterns to `info/exclude`, if possible. */
  exclude(patterns: readonly string[]): void {
    const file = this.excludeFile;
    try {
      const known = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split(/\r?\n/) : [];
      const lines = patterns
        .map((pattern) => formatIgnoreLine(this.#prefix + pattern))
        .filter((line) => !known.includes(line));
      if (lines.length === 0) return;
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.appendFileSync(file, `\n${lines.join('\n')}\n`);
    } catch {
      // The caller checks what git ignores, and says what else to do.
    }
  }
}

/** Escapes everything but a final `*`. */
const formatIgnoreLine = (pattern: string): string =>
  `/${pattern}`.replaceAll(/[\\[? ]|\*(?!$)/g, String.raw`\$&`);

const reportTracked = (folder: string, names: readonly string[]): UsageError =>
  new UsageError(
    `Git tracks ${names.join(', ')} in a repository that has labs/, so students might get the ` +
      'grades or the salt. Keep that history from them, and untrack the files:\n' +
      `  git -C ${quoteForShell(folder)} rm -r --cached ` +
      names.map((name) => quoteForShell(name)).join(' '),
  );

const reportExposed = (folder: string, name: string, patterns: readonly string[]): UsageError =>
  new UsageError(
    `Git doesn't ignore ${path.join(folder, name)}, which can contain grades or the salt. ` +
      `Add this to the end of ${path.join(folder, '.gitignore')}:\n` +
      patterns.map(formatIgnoreLine).join('\n'),
  );

/** @throws UsageError */
function protectFolder(folder: string, names: readonly string[], patterns: readonly string[]) {
  const repository = Repository.find(folder);
  if (!repository) return;
  const tracked = repository.listTracked(names);
  if (tracked.length > 0 && repository.hasLabs) throw reportTracked(folder, tracked);

  const exposed = repository.listExposed(names.filter((name) => !tracked.includes(name)));
  if (exposed.length === 0) return;
  repository.exclude(patterns);
  const [stillExposed] = repository.listExposed(exposed);
  if (stillExposed !== undefined) throw reportExposed(folder, stillExposed, patterns);
  console.error(
    `Git now ignores ${patterns.join(', ')}, which can contain grades or the salt. ` +
      `The rules are in ${repository.excludeFile}.`,
  );
}

/**
 * Makes git ignore files that are about to be written, and says so the first time. A repository
 * without `labs/` may track them, since that is how the staff share a table.
 * @param patterns what to ignore in order to cover `files`. A final `*` matches any ending.
 * @throws UsageError if a file is in a repository, and git doesn't confirm that it's ignored
 */
export function keepOutOfGit(files: readonly string[], patterns: readonly string[] = files): void {
  const patternsByFolder = groupBy(patterns, path.dirname);
  const toName = (file: string): string => path.basename(file);
  for (const [folder, own] of groupBy(files, path.dirname))
    protectFolder(folder, own.map(toName), (patternsByFolder.get(folder) ?? []).map(toName));
}
