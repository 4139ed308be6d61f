// Plain JavaScript, because commands start before a TypeScript loader is available.
import fs from 'node:fs';
import path from 'node:path';
import { listWrittenNames } from '../install/list-folder.mjs';

/** If `file` is a given file of the course in `root`, returns the path of its original. */
function findOriginalPath(root, file) {
  const [top, folder, ...names] = path.relative(root, path.resolve(root, file)).split(path.sep);
  if (top !== 'labs' || names.length !== 1) return undefined;
  const original = path.join(root, 'grader/labs', folder, 'originals/given', `${names[0]}.txt`);
  return fs.existsSync(original) ? original : undefined;
}

/** Lists the files that `useOriginals` really read for a bundle with these inputs. */
export const listReadFiles = (root, inputs) =>
  inputs.map((file) => findOriginalPath(root, file) ?? file);

/** Matches the names of all given files, since a callback for every import would slow bundling. */
function matchGivenNames(root) {
  const labs = path.join(root, 'grader/labs');
  const names = fs
    .readdirSync(labs)
    .map((lab) => path.join(labs, lab, 'originals/given'))
    .flatMap((folder) => (fs.existsSync(folder) ? listWrittenNames(folder) : []))
    .map((name) => path.basename(name, '.txt'));
  return `(${[...new Set(names)].join('|')})`;
}

/**
 * An esbuild plugin that builds the grader with the original given files. Scenarios and rules import
 * them from `labs/`, so in a clone, a student's edit would otherwise change the tests.
 */
export const useOriginals = (root) => ({
  name: 'originals',
  setup({ onResolve, onLoad }) {
    const filter = new RegExp(`^\\.(.*/labs/lab[^/]+)?/${matchGivenNames(root)}$`);
    onResolve({ filter }, ({ path: name, resolveDir }) => {
      const file = path.resolve(resolveDir, name);
      return findOriginalPath(root, file) && !fs.existsSync(file) ? { path: file } : undefined;
    });
    onLoad({ filter: /labs[\\/]lab[^\\/]+[\\/][^\\/]+$/ }, ({ path: file }) => {
      const original = findOriginalPath(root, file);
      return original && { contents: fs.readFileSync(original), loader: 'ts' };
    });
  },
});
