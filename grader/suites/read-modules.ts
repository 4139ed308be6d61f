import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Message, Note } from 'esbuild';
import { toPosixPath } from '../util/to-posix-path.ts';
import { isInside } from '../util/find-file.ts';
import { bundlePrograms, quotePath } from '../engine/parent/bundle/host-bundle.ts';
import { ROOT } from '../course/paths.ts';
import { courseImports } from './course-imports.ts';
import { findSourceLine } from './find-source-line.ts';

/** A suite file's exports, or an error message that includes the location. */
export type SuiteModule = { readonly exports: object } | { readonly problem: string };

/** Formats a location relative to the suite's folder, such as "scenarios/3a-mine.ts:12". */
export const formatPlace = (folder: string, file: string, line?: number): string =>
  toPosixPath(path.relative(folder, file)) + (line === undefined ? '' : `:${line}`);

function describeBuildError(folder: string, { text, location }: Message): string {
  if (!location) return text;
  const position = formatPlace(folder, path.resolve(ROOT, location.file), location.line);
  const missing = /^Could not resolve "(.+?)"/.exec(text)?.[1];
  return `${position}: ${missing === undefined ? text : `cannot resolve the import ${missing}`}.`;
}

function describeThrown(folder: string, file: string, error: unknown): string {
  const position = findSourceLine(String((error as Error)?.stack), folder);
  return `${formatPlace(folder, position?.file ?? file, position?.line)}: ${String(error)}`;
}

/** Bundles and imports a suite's files. A file that fails to load doesn't affect the others. */
export async function readModules(
  folder: string,
  files: readonly string[],
): Promise<Map<string, SuiteModule>> {
  const modules = new Map<string, SuiteModule>();
  const program = files
    .map((file, i) => `export const m${i} = () => import(${quotePath(file)});`)
    .join('\n');
  let bundleDir: string;
  try {
    bundleDir = await bundlePrograms({ suite: program }, [courseImports(folder)]);
  } catch (error) {
    const { errors = [] } = error as { readonly errors?: readonly Message[] };
    const isIn = (file: string) => (message: Message) =>
      message.location !== null && path.resolve(ROOT, message.location.file) === file;
    const failed = files.filter((file) => errors.some(isIn(file)));
    if (errors.length === 0) throw error;
    // Notes that point outside the course and the suite mean that neither is at fault.
    const isForeign = ({ location }: Note): boolean =>
      location !== null &&
      ![ROOT, folder].some((top) => isInside(path.resolve(ROOT, location.file), top));
    if (failed.length === 0 && errors[0]?.notes.some(isForeign)) throw error;
    // For an error in a dependency, we don't know which files import it, so fail them all.
    for (const file of failed.length > 0 ? failed : files) {
      const first = errors.find(isIn(file)) ?? errors[0];
      modules.set(file, { problem: first ? describeBuildError(folder, first) : String(error) });
    }
    const remaining = files.filter((file) => !modules.has(file));
    if (remaining.length === 0) return modules;
    return new Map([...modules, ...(await readModules(folder, remaining))]);
  }
  const importers = (await import(
    pathToFileURL(path.join(bundleDir, 'suite.mjs')).href
  )) as Readonly<Record<string, () => Promise<object>>>;
  for (const [i, file] of files.entries()) {
    try {
      modules.set(file, { exports: (await importers[`m${i}`]?.()) ?? {} });
    } catch (error) {
      modules.set(file, { problem: describeThrown(folder, file, error) });
    }
  }
  return modules;
}
