/** The format of a worked answer: Markdown with `diff` blocks. See grader/labs/README.md. */

export type Hunk = {
  /** How many lines of the new file precede the hunk. */
  readonly offset: number;
  /** `IMPORTS`, or the name of the function, class or type in which the hunk starts, if any. */
  readonly scope: string;
  /** Each line starts with `+`, `-` or a space. */
  readonly lines: readonly string[];
};

/** A piece of the change to one file. */
export type DiffBlock = {
  readonly file: string;
  /** Text in the line at which the piece starts. If empty, it starts at the top of the file. */
  readonly from: string;
  readonly hunks: readonly Hunk[];
};

/** A page's contents in order. A string is Markdown. */
export type AnswerPage = readonly (string | DiffBlock)[];

/** The scope of a hunk that changes only a file's imports. */
export const IMPORTS = '(imports)';

const FENCED_DIFF = /^(```diff\b.*\n[^]*?^```)$/m;
const DIFF_INFO = /^diff file=([\w-]+\.ts)(?: from="(.+)")?$/;
const HUNK_HEADER = /^@@ line (\d+) @@ ?(.*)$/;

/** Parses a fenced block. `info` is the text after its opening backticks. */
export function parseDiffBlock(info: string, body: string): DiffBlock {
  const [, file, from = ''] = DIFF_INFO.exec(info) ?? [];
  if (file === undefined)
    throw new Error(`a block begins with "${info}". Write: diff file=NAME.ts from="TEXT"`);
  const hunks: (Hunk & { lines: string[] })[] = [];
  for (const line of body.split('\n').slice(0, -1)) {
    const [, start, scope = ''] = HUNK_HEADER.exec(line) ?? [];
    if (start === undefined) hunks.at(-1)?.lines.push(line || ' ');
    else hunks.push({ offset: Number(start) - 1, scope, lines: [] });
  }
  return { file, from, hunks };
}

export function parseAnswerPage(text: string): AnswerPage {
  return text.split(FENCED_DIFF).map((piece, index) => {
    if (index % 2 === 0) return piece;
    const infoEnd = piece.indexOf('\n');
    return parseDiffBlock(piece.slice(3, infoEnd), piece.slice(infoEnd + 1, -3));
  });
}

function formatDiffBlock({ file, from, hunks }: DiffBlock): string {
  const info = `diff file=${file}${from && ` from="${from}"`}`;
  const body = hunks.flatMap(({ offset, scope, lines }) => [
    `@@ line ${offset + 1} @@ ${scope}`,
    ...lines,
  ]);
  return ['```' + info, ...body.map((line) => line.trimEnd()), '```'].join('\n');
}

export const formatAnswerPage = (page: AnswerPage): string =>
  page.map((piece) => (typeof piece === 'string' ? piece : formatDiffBlock(piece))).join('');

export const listDiffBlocks = (page: AnswerPage): DiffBlock[] =>
  page.filter((piece) => typeof piece !== 'string');

const changesText = ({ lines }: Hunk): boolean => lines.some((line) => /^[+-]./.test(line));

/** Returns the hunks that are worth showing, which change more than imports and blank lines. */
export const listShownHunks = ({ hunks }: DiffBlock): Hunk[] =>
  hunks.filter((hunk) => hunk.scope !== IMPORTS && changesText(hunk));

/** Tells the reader about the imports that `listShownHunks` leaves out, if there are any. */
export function describeHiddenImports(page: AnswerPage): string | undefined {
  const files = listDiffBlocks(page).flatMap(({ file, hunks }) =>
    hunks.some((hunk) => hunk.scope === IMPORTS && changesText(hunk)) ? file : [],
  );
  if (files.length === 0) return undefined;
  const names = new Intl.ListFormat('en-GB').format(new Set(files));
  return `The listings above omit changes to the imports of ${names}. The whole files have them.`;
}

/** Applies a page's changes to one file. Returns undefined unless they fit `text` exactly. */
export function applyPage(page: AnswerPage, file: string, text: string): string | undefined {
  const hunks = listDiffBlocks(page).flatMap((block) => (block.file === file ? block.hunks : []));
  const old = text.split('\n');
  const result: string[] = [];
  let position = 0;
  for (const { offset, lines } of hunks.toSorted((a, b) => a.offset - b.offset)) {
    const unchanged = offset - result.length;
    if (unchanged < 0) return undefined;
    result.push(...old.slice(position, (position += unchanged)));
    for (const line of lines) {
      if (!line.startsWith('+') && old[position++] !== line.slice(1)) return undefined;
      if (!line.startsWith('-')) result.push(line.slice(1));
    }
  }
  return [...result, ...old.slice(position)].join('\n');
}
