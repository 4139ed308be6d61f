import { spawn } from 'node:child_process';
import fs from 'node:fs';
import module from 'node:module';
import path from 'node:path';
import url from 'node:url';
import { openBundleFolder } from '../../course/install/places.mjs';
import { displayPath, labFolder, packageFolder, ROOT, WORKSPACE } from '../../course/paths.ts';
import type { SourceError } from '../../util/source-error.ts';
import { isInside } from '../../util/find-file.ts';
import { readPlainFile } from '../../util/plain-file.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import {
  listDependencyLabs,
  listLabFiles,
} from '../../engine/parent/submission/dependency-labs.ts';
import { checksumText } from '../../engine/parent/submission/provided-files.ts';
import {
  keepSharedErrors,
  LENIENT_OPTIONS,
  toTypeErrors,
  type TypeDiagnostic,
} from './type-diagnostics.ts';
import type { Lab } from '../../kit/manifest.ts';

export type CompilerResult = {
  readonly ok: boolean;
  readonly lines: readonly string[];
  readonly isTimeout: boolean;
};

/**
 * Returns the path of the compiler binary, which we run directly so that we can kill it. On Node
 * versions without `execve`, killing the `tsc` wrapper would leave the compiler running.
 */
export async function findCompiler(): Promise<string> {
  const finder = url.pathToFileURL(path.join(packageFolder('typescript'), 'lib/getExePath.js'));
  const loaded = (await import(finder.href)) as { default: (nodeModules: object) => string };
  return loaded.default({ fs, module, path, url });
}

export async function runCompiler(
  project: string,
  timeoutMs?: number,
  flags: readonly string[] = [],
  signal?: AbortSignal,
): Promise<CompilerResult> {
  const child = spawn(await findCompiler(), ['-p', project, '--pretty', 'false', ...flags], {
    cwd: WORKSPACE,
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
    killSignal: 'SIGKILL',
  });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  const timer = timeoutMs === undefined ? undefined : setTimeout(kill, timeoutMs);
  let output = '';
  child.stdout.on('data', (data: Buffer) => (output += data.toString()));
  child.stderr.on('data', (data: Buffer) => (output += data.toString()));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      process.removeListener('exit', kill);
      const lines = output.split('\n').filter(Boolean);
      resolve({ ok: code === 0, lines, isTimeout: child.killed });
    });
  });
}

/** Type checking usually takes a second, so a timeout suggests a loop or memory exhaustion. */
const COMPILER_TIMEOUT = 30_000;

/** A line of the compiler's output, such as `a.ts(3,7): error TS2304: Cannot find name 'id'.` */
const DIAGNOSTIC = /^(\S.*?)\((\d+),(\d+)\): error TS(\d+): (.*)$/;

/** Writes a file into the cache, under a name that depends on its text, and returns its path. */
function writeCached(text: string, extension: string): string {
  const name = `types-${checksumText(text).slice(0, 16)}.${extension}`;
  const file = path.join(openBundleFolder(ROOT), name);
  if (!fs.existsSync(file)) writeFileAtomic(file, text);
  return file;
}

/** Declares what a lab exports to later labs, without importing the student's code for it. */
function declareExports({ folder }: Lab): string {
  const quote = (name: string): string => JSON.stringify(path.join(ROOT, 'labs', folder, name));
  return `import type { startWith } from ${quote('node.ts')};
export * from ${quote('types.ts')};
export declare const start: ReturnType<typeof startWith>;`;
}

/**
 * Writes a project with only the files that `entry` imports. The compiler reports no type errors
 * while any file has a syntax error, so other labs and unused files must stay out.
 */
function writeProject(lab: Lab, entry: string, options: object): string {
  const paths: Record<string, string[]> = {
    '#harness': [path.join(ROOT, 'labs/harness/index.ts')],
    [`#${lab.id}`]: [path.join(ROOT, 'labs', lab.folder, 'types.ts')],
    '#course/labs/*': [path.join(ROOT, 'labs/*')],
    'partial-failure/labs/*': [path.join(ROOT, 'labs/*')],
  };
  for (const lower of listDependencyLabs(lab))
    paths[`#${lower.id}`] = [writeCached(declareExports(lower), 'ts')];
  // An unpacked submission has no index.ts, which is a given file.
  const { written } = listLabFiles(lab);
  const roots = fs.existsSync(entry)
    ? [entry]
    : written.map((name) => path.join(path.dirname(entry), name));
  const folder = path.dirname(entry);
  // With these, a submission need not contain its own given files, or those of earlier labs.
  const rootDirs = [folder, labFolder(lab), path.dirname(folder), path.join(ROOT, 'labs')];
  const project = {
    extends: path.join(WORKSPACE, 'labs/tsconfig.json'),
    include: [path.join(WORKSPACE, 'labs/*.d.ts'), ...roots],
    compilerOptions: { paths, rootDirs, ...options },
  };
  return writeCached(JSON.stringify(project), 'json');
}

async function compile(
  lab: Lab,
  entry: string,
  options: object,
  signal?: AbortSignal,
): Promise<CompilerResult> {
  const project = writeProject(lab, entry, options);
  // Check only what has changed, and leave the other cores for the scenarios.
  const cache = project.replace(/json$/, 'tsbuildinfo');
  const flags = ['--incremental', '--tsBuildInfoFile', cache, '--singleThreaded'];
  return runCompiler(project, COMPILER_TIMEOUT, flags, signal);
}

function parseDiagnostic(text: string): TypeDiagnostic[] {
  const [, name, line, column, code, message = ''] = DIAGNOSTIC.exec(text.trimEnd()) ?? [];
  if (name === undefined) return [];
  const file = displayPath(path.resolve(WORKSPACE, name));
  return [{ file, line: Number(line), column: Number(column), code: Number(code), message }];
}

/**
 * Returns the type errors in the files of `entry`'s folder that it imports. They don't affect the
 * score, so there are none if the compiler can't run, for example on a full disk.
 */
export async function findTypeErrors(
  lab: Lab,
  entry: string,
  signal?: AbortSignal,
): Promise<SourceError[]> {
  // A workspace can be graded before `npm install` has run, but it can't be type-checked.
  if (!fs.existsSync(path.join(WORKSPACE, 'node_modules'))) return [];
  const check = (options: object): Promise<Partial<CompilerResult>> =>
    compile(lab, entry, options, signal).catch(() => ({}));
  const parse = ({ lines = [] }: Partial<CompilerResult>): TypeDiagnostic[] =>
    lines
      .flatMap(parseDiagnostic)
      .filter(({ file }) => isInside(path.resolve(WORKSPACE, file), path.dirname(entry)));

  const result = await check({});
  if (result.isTimeout) {
    const seconds = COMPILER_TIMEOUT / 1000;
    const message = `The compiler timed out after ${seconds} s. Is a type infinitely recursive?`;
    return [{ file: displayPath(entry), line: 1, column: 1, message, source: '' }];
  }
  const strict = parse(result);
  if (strict.length === 0) return [];

  const diagnostics = keepSharedErrors(strict, parse(await check(LENIENT_OPTIONS)));
  return toTypeErrors(
    diagnostics,
    (file) => readPlainFile(path.resolve(WORKSPACE, file)).text ?? '',
  );
}
