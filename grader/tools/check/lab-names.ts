import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

/** Code shared by all labs. The `mapreduce` command is exempt because it is specific to Lab 2. */
const SHARED_FOLDERS = new RegExp(
  '^grader/(util|kit|course|engine|like-node|programs|suites|practice|formats|' +
    'cli(?!/commands/mapreduce/))/',
);
/** Command declarations are exempt because their help text includes examples. */
const DECLARATIONS = 'grader/cli/declarations/';

/** Matches lab IDs and lab-specific words, but not example targets such as `lab1b2`. */
const LAB_NAMES = /(?<![a-z])(?:lab\d(?![a-z\d])|raft|bank)|Lab\d|Raft|Bank/;

/** Strips comments while preserving line numbers. */
const removeComments = (source: string): string =>
  source
    .replace(/\/\*[\s\S]*?\*\//g, (comment) => comment.replace(/[^\n]/g, ''))
    .replace(/(^|\s)\/\/.*$/gm, '');

/** Checks that shared code names no specific lab, so that adding a lab needs no changes there. */
export function checkLabNames({ files, read }: FileTree): Problem[] {
  const shared = files.filter(
    (file) =>
      SHARED_FOLDERS.test(file) && /\.m?[jt]s$/.test(file) && !file.startsWith(DECLARATIONS),
  );
  return shared.flatMap((file) =>
    removeComments(read(file))
      .split(/\r?\n/)
      .flatMap((line, index) => {
        const name = LAB_NAMES.exec(line)?.[0];
        // An example command has to name a lab.
        if (name === undefined || /npm run |format(Command|Flags)\(/.test(line)) return [];
        const text = `names "${name}", and serves every lab. Ask the lab's kit or manifest for it.`;
        return [{ file, line: index + 1, text }];
      }),
  );
}
