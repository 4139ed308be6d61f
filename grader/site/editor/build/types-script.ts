/** Generates the type checker worker's source, using the same compiler options as `labs/`. */
import fs from 'node:fs';
import path from 'node:path';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { listWrittenNames } from '../../../util/list-folder.mjs';
import { findOriginal } from '../../../course/skeletons.ts';
import { packageFolder, ROOT } from '../../../course/paths.ts';
import { listLabFiles } from '../../../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { readSource } from '../../course.ts';

type Config = { readonly compilerOptions: { readonly lib: readonly string[] } };
type Entry = readonly [path: string, text: string];

/** Reads the requested `lib.*.d.ts` files, following their references recursively. */
function readLibraries(wanted: readonly string[], packages: string): Entry[] {
  const names = new Set(wanted);
  const libraries: Entry[] = [];
  for (const name of names) {
    const file = `lib.${name}.d.ts`;
    const text = fs.readFileSync(path.join(packages, 'node_modules/typescript/lib', file), 'utf8');
    for (const [, other = ''] of text.matchAll(/<reference lib="([^"]+)"/g)) names.add(other);
    libraries.push([file, text]);
  }
  return libraries;
}

function readHarness(): Entry[] {
  const own = listWrittenNames(path.join(ROOT, 'labs/harness'), { recursive: true })
    .map((name) => `labs/harness/${toPosixPath(name)}`)
    .filter((file) => file.endsWith('.ts') && !/\/real\/|\.test\.ts$/.test(file))
    .toSorted();
  const node = packageFolder('@types/node');
  const asserts = ['assert.d.ts', 'assert/strict.d.ts'].map((name): Entry => [
    `labs/${name}`,
    fs.readFileSync(path.join(node, name), 'utf8'),
  ]);
  const globals = listWrittenNames(path.join(ROOT, 'labs')).filter((name) =>
    name.endsWith('.d.ts'),
  );
  const files = [...own, ...globals.map((name) => `labs/${name}`)];
  return [...files.map((file): Entry => [file, readSource(file)]), ...asserts];
}

/**
 * Reads the files of labs that were left out of a handout. The type checker needs them when one of
 * the remaining labs imports them.
 */
function readLowerLabs(labs: readonly Lab[]): Entry[] {
  return labs.flatMap((lab) => {
    const { files, written } = listLabFiles(lab);
    const paths = [...files, ...written].map((name) => `labs/${lab.folder}/${name}`);
    return paths.map((file): Entry => [file, findOriginal(file) ?? '']);
  });
}

export function writeTypesScript(labs: readonly Lab[], packages: string): string {
  const [outer, inner] = ['tsconfig.json', 'labs/tsconfig.json'].map(
    (file) => (JSON.parse(readSource(file)) as Config).compilerOptions,
  );
  const absent = labs.flatMap(({ lower }) => lower).filter((lab) => !labs.includes(lab));
  const paths = Object.fromEntries([
    ['#harness', ['/labs/harness/index.ts']],
    ...[...labs, ...absent].map(({ id, folder }) => [`#${id}`, [`/labs/${folder}/index.ts`]]),
  ]) as object;
  const options = { ...outer, ...inner, paths, allowJs: true };
  const files = Object.fromEntries([
    ...readLibraries(inner?.lib ?? [], packages),
    ...readHarness(),
    ...readLowerLabs(absent),
  ]);
  return `import { serveTypeQueries } from './grader/site/editor/types/serve-type-queries.ts';
    serveTypeQueries(${JSON.stringify(files)}, ${JSON.stringify(options)});`;
}
