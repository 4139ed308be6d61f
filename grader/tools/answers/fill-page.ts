/** Regenerates the diffs of an answer's page, and keeps its prose and its division into pieces. */
import { IMPORTS, listDiffBlocks } from '../../programs/answers/answer-page.ts';
import type { AnswerPage, DiffBlock, Hunk } from '../../programs/answers/answer-page.ts';
import type { ProgramFiles } from '../../programs/answers/answers.ts';
import { diffLines } from './git-text.ts';

const CONTEXT_LINES = 2;
const COMMENT = /^[+ ]\s*(\/\/|\/?\*)/;
/** A line of a formatted import, or a blank line. */
const IMPORT_OR_BLANK = /^.(import .*| {2}[\w ]+,|\} from '.*';)?$/;
const MODIFIERS = /^(?:export |async |private )*/;
/** The first line of a declaration: one with a keyword, a constant, or a method. */
const DECLARATIONS = [
  /^(?:function|class|type) (\w+)/,
  /^const (\w+)\b.* = (?:async )?[(<{]/,
  /^(#?\w+)(?:<.*>)?\((?:(?!.*=> \{$).*\)(?:: .*)? \{)?$/,
];

const isChange = (line: string): boolean => !line.startsWith(' ');
const isInNewFile = (line: string): boolean => !line.startsWith('-');

/** Returns the name of the innermost declaration around a line, judging by indentation. */
function findScope(lines: readonly string[], index: number): string {
  let depth = Infinity;
  for (const line of [
    lines[index] ?? '',
    ...lines.slice(0, index).filter(isInNewFile).toReversed(),
  ]) {
    const code = line.slice(1).trimStart();
    const indent = line.length - code.length;
    if (code === '' || code.startsWith(')') || indent >= depth) continue;
    const bare = code.replace(MODIFIERS, '');
    const name = DECLARATIONS.map((pattern) => pattern.exec(bare)?.[1]).find(Boolean);
    if (name !== undefined && depth < Infinity) return name;
    depth = indent;
  }
  return '';
}

/** Returns where a piece starts: at its `from` line, or at the comment and removals above it. */
function findStart(lines: readonly string[], { file, from }: DiffBlock): number {
  if (from === '') return 0;
  const matches = lines.flatMap((line, i) => (isInNewFile(line) && line.includes(from) ? i : []));
  if (matches.length !== 1)
    throw new Error(`from="${from}" matches ${matches.length} lines of ${file}. Make it match one`);
  const above = lines.slice(0, matches[0]);
  return above.findLastIndex((line) => isInNewFile(line) && !COMMENT.test(line)) + 1;
}

/** Returns the changes from `start` up to but excluding `end`, with a little context. */
function listHunks(lines: readonly string[], start: number, end: number): Hunk[] {
  const ranges: { first: number; last: number }[] = [];
  for (let index = start; index < end; index++) {
    if (!isChange(lines[index] ?? ' ')) continue;
    const range = ranges.at(-1);
    if (range && index - range.last <= 2 * CONTEXT_LINES + 2) range.last = index;
    else ranges.push({ first: index, last: index });
  }
  return ranges.map(({ first, last }) => {
    const from = Math.max(start, first - CONTEXT_LINES);
    const firstCode = lines.findIndex((line, index) => index >= first && line.length > 1);
    return {
      offset: lines.slice(0, from).filter(isInNewFile).length,
      scope: findScope(lines, firstCode),
      lines: lines.slice(from, Math.min(end, last + CONTEXT_LINES + 1)),
    };
  });
}

/** Like `listHunks`, but gives imports hunks of their own. A new file is left in one piece. */
function splitAtImports(lines: readonly string[], start: number, end: number): Hunk[] {
  const first = lines.findIndex((line) => line.startsWith('import ', 1));
  if (first < 0 || lines.every((line) => line.startsWith('+'))) return listHunks(lines, start, end);
  let after = first;
  while (IMPORT_OR_BLANK.test(lines[after] ?? '')) after++;
  const listBetween = (from: number, to: number): Hunk[] =>
    listHunks(lines, Math.max(start, from), Math.min(end, to));
  return [
    ...listBetween(start, first),
    ...listBetween(first, after).map((hunk) => ({ ...hunk, scope: IMPORTS })),
    ...listBetween(after, end),
  ];
}

/** Gives each change in a file to the last of its blocks that starts at or above the change. */
function fillBlocks(blocks: readonly DiffBlock[], lines: readonly string[]): [DiffBlock, Hunk[]][] {
  const pieces = blocks
    .map((block) => ({ block, start: findStart(lines, block) }))
    .toSorted((a, b) => a.start - b.start);
  return pieces.map(({ block, start }, index) => [
    block,
    splitAtImports(lines, index === 0 ? 0 : start, pieces[index + 1]?.start ?? lines.length),
  ]);
}

/** Returns the page with diffs that turn `before` into `after`. */
export function fillPage(page: AnswerPage, before: ProgramFiles, after: ProgramFiles): AnswerPage {
  const files = [...new Set([...before.keys(), ...after.keys()])];
  const filled = new Map(
    files.flatMap((file) => {
      const lines = diffLines(before.get(file) ?? '', after.get(file) ?? '');
      if (lines.length === 0) return [];
      const blocks = listDiffBlocks(page).filter((block) => block.file === file);
      if (blocks.length === 0)
        throw new Error(`${file} changes in this step. Add an empty \`diff file=${file}\` block`);
      return fillBlocks(blocks, lines);
    }),
  );
  return page.map((piece) => {
    if (typeof piece === 'string') return piece;
    const hunks = filled.get(piece) ?? [];
    const name = piece.from ? `${piece.file} from "${piece.from}"` : piece.file;
    if (hunks.length === 0) throw new Error(`the block for ${name} has no changes. Remove it`);
    return { ...piece, hunks };
  });
}
