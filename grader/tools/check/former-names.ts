import type { Problem } from './problem.ts';
import { lineAt, type Diagnostic } from './read-diagnostics.ts';
import type { FileTree } from './tree.ts';

const FORMER_NAMES = ['grader/labs/former-names/', 'labs/harness/former-names.ts'];
const definesFormerNames = (file: string): boolean =>
  FORMER_NAMES.some((one) => file.startsWith(one));
const ADVICE =
  'is a former name, kept for code of earlier releases. ' +
  `Today's is in ${FORMER_NAMES.join(' or ')}.`;

/** Finds all uses of our `@deprecated` names, including methods and fields. */
export function findFormerNamesInCode(
  diagnostics: readonly Diagnostic[],
  tree: FileTree,
): Problem[] {
  const isOurs = (file: string): boolean => tree.files.includes(file);
  return diagnostics.flatMap(({ file, start, end, deprecatedIn }) => {
    if (!deprecatedIn?.every(isOurs) || !isOurs(file) || definesFormerNames(file)) return [];
    const text = tree.read(file);
    return [{ file, line: lineAt(text, start), text: `"${text.slice(start, end)}" ${ADVICE}` }];
  });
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
export const checkFormerNames = (diagnostics: readonly Diagnostic[], tree: FileTree): Problem[] => [
  ...findFormerNamesInCode(diagnostics, tree),
  ...findFormerNamesInPages(tree),
  ...findTagsWithoutReplacement(tree),
];
