/** Lets the open tests load when a student's design doesn't have the skeleton's helpers. */
import path from 'node:path';
import { findSkeleton } from '../../../course/skeletons.ts';
import { DISK, type SourceFiles } from '../../../util/source-files.ts';

/** Matches the path of a lab part's open test file. Vite uses forward slashes even on Windows. */
export const OPEN_TEST = /\/labs\/lab[^/]+\/[a-z]-[^/]+\.test\.ts$/;

const NAMED_IMPORT = /^import \{([\w\s,]*)\} from ['"]\.\/([\w-]+\.ts)['"];?/gm;

/** The browser editor can't delete a skeleton, so an empty file counts as removed too. */
const isRemoved = (file: string, files: SourceFiles): boolean =>
  !files.findKind(file) || files.read(file).text?.trim() === '';

/**
 * Rewrites a test file's imports of student code to go through a loader function in
 * table-runner.ts. Student files that exist are imported as usual, so errors in them are reported.
 * Preserves line numbers.
 * @param folder the folder that contains the student's files
 * @param loader the loader function's name, and the import path of table-runner.ts
 */
export function rewriteImports(
  text: string,
  testFile: string,
  folder: string,
  loader: { readonly name: 'importForTest' | 'importAndRecord'; readonly from: string },
  files = DISK,
): string {
  const labFolder = path.dirname(testFile);
  const entry = files.read(path.join(labFolder, 'index.ts')).text ?? '';
  return text.replaceAll(NAMED_IMPORT, (statement, list: string, file: string, offset: number) => {
    if (findSkeleton(`labs/${path.basename(labFolder)}/${file}`) === undefined) return statement;
    const isRequired = entry.includes(`'./${file}'`);
    const exists = !isRemoved(path.join(folder, file), files);
    const [module, load] = [`module$${offset}`, `load$${offset}`];
    const bindings = list.split(',').flatMap((item) => {
      const [, name, local = name] = /^\s*(\w+)(?:\s+as\s+(\w+))?\s*$/.exec(item) ?? [];
      if (name === undefined) return []; // A type.
      const members = [...new Set(text.match(new RegExp(`(?<=[^\\w/]${local}\\.)\\w+`, 'g')))];
      const details = JSON.stringify({ file, name, isRequired, members });
      return `const ${local} = ${load}(${module}, ${details});`;
    });
    return [
      `import { ${loader.name} as ${load} } from ${JSON.stringify(loader.from)};`,
      exists || isRequired ? `import * as ${module} from './${file}';` : `let ${module};`,
      ...bindings,
      statement.replaceAll(/[^\n]/g, ''),
    ].join(' ');
  });
}
