import path from 'node:path';
import { API } from 'typescript/async';
import type { Problem } from './problem.ts';
import type { FileTree } from './tree.ts';

const FORMER_NAMES = ['grader/labs/former-names/', 'labs/harness/former-names.ts'];
const definesFormerNames = (file: string): boolean =>
  FORMER_NAMES.some((one) => file.startsWith(one));
const ADVICE =
  'is a former name, kept for code of earlier releases. ' +
  `Today's is in ${FORMER_NAMES.join(' or ')}.`;

const lineAt = (text: string, index: number): number => text.slice(0, index).split('\n').length;

/** Asks the compiler for all uses of our `@deprecated` names, including methods and fields. */
export async function findFormerNamesInCode(
  root: string,
  tree: FileTree,
  project = 'tsconfig.json',
): Promise<Problem[]> {
  const toFile = (whole = ''): string => path.relative(root, whole).replaceAll('\\', '/');
  const api = new API({ cwd: root });
  try {
    const snapshot = await api.createSnapshot({ openProjects: [path.join(root, project)] });
    const found = (await snapshot.getProjects()[0]?.program.getSuggestionDiagnostics()) ?? [];
    return found.flatMap(({ fileName, pos, end, reportsDeprecated, relatedInformation = [] }) => {
      const file = toFile(fileName);
      const isOurs = (one: string): boolean => tree.files.includes(one);
      if (!reportsDeprecated || !isOurs(file) || definesFormerNames(file)) return [];
      if (!relatedInformation.every((mark) => isOurs(toFile(mark.fileName)))) return [];
      const text = tree.read(file);
      return [{ file, line: lineAt(text, pos), text: `"${text.slice(pos, end)}" ${ADVICE}` }];
    });
  } finally {
    await api.close();
  }
}

const STORY_TABLE = /^const (?:\w+_STORY|NEMESIS|WORLD) = \{[^}]*\}/gm;
const MEMBER = /@deprecated[^*]*\*\/\s*(\w+): '/g;
const EXPORT =
  /@deprecated[^*]*\*\/\s*(?:(?:type )?\w+ as |export (?:async )?(?:const|function|type) )(\w+)/g;
/** These names are deprecated in one story class, but are regular members in later labs. */
const MEMBERS_IN_USE = new Set(['add', 'append', 'settle']);

/**
 * Finds deprecated names in Markdown pages. Their code isn't type-checked, so this searches the
 * text for imports and for members of `story`, `nemesis` and `world`.
 */
export function findFormerNamesInPages({ files, read }: FileTree): Problem[] {
  const sources = files.filter(definesFormerNames).map(read).join('\n');
  const tables = sources.match(STORY_TABLE)?.join('\n') ?? '';
  const listNames = (text: string, pattern: RegExp): string =>
    [...text.matchAll(pattern)]
      .flatMap(([, name = '']) => (MEMBERS_IN_USE.has(name) ? [] : name))
      .join('|');
  const uses = new RegExp(
    `\\b(?:story|nemesis|world)\\.(${listNames(tables, MEMBER)})\\b|` +
      `import (?:type )?\\{[^}]*\\b(${listNames(sources, EXPORT)})\\b[^}]*\\} from '#`,
    'g',
  );
  return files
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) =>
      [...read(file).matchAll(uses)].map(({ 1: member, 2: exported, index, input }) => ({
        file,
        line: lineAt(input, index),
        text: `"${member ?? exported}" ${ADVICE}`,
      })),
    );
}

const BARE_TAG = /(?<=\s|\*)@deprecated\b(?! Use `[\w.]+`)/g;

/** Finds the tags that don't name a replacement, which an editor would show in its hint. */
export const findTagsWithoutReplacement = ({ files, read }: FileTree): Problem[] =>
  files
    .filter((file) => /\.m?[jt]s$/.test(file) && !file.endsWith('.test.ts'))
    .flatMap((file) =>
      [...read(file).matchAll(BARE_TAG)].map(({ index, input }) => ({
        file,
        line: lineAt(input, index),
        text: "doesn't name the replacement. Write: @deprecated Use `newName`.",
      })),
    );

/** Checks that deprecated aliases name their replacements, and that we don't use them ourselves. */
export const checkFormerNames = async (root: string, tree: FileTree): Promise<Problem[]> => [
  ...(await findFormerNamesInCode(root, tree, 'grader/tools/check/tsconfig.all.json')),
  ...findFormerNamesInPages(tree),
  ...findTagsWithoutReplacement(tree),
];
