/** Formats a worked answer for the terminal. Does no I/O. */
import {
  listShownHunks,
  type AnswerPage,
  type DiffBlock,
} from '../../engine/answers/answer-page.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** Inline code is matched too, so that the asterisks and underscores in it are kept. */
const CODE_OR_EMPHASIS = /`[^`]*`|(\*\*?|\b_)(?=\S)((?:`[^`]*`|[^`])+?)\1(?!\w)/g;

const removeEmphasis = (text: string): string =>
  text.replaceAll(CODE_OR_EMPHASIS, (code, _mark, inner?: string) => inner ?? code);

/** Formats a heading, a paragraph or a list item. */
function proseLines(markdown: string, style: TerminalStyle): string[] {
  const text = removeEmphasis(markdown);
  if (/^#+ /.test(text)) return wrapText(text.replace(/^#+/, ''), style.width).map(style.bold);
  if (!text.startsWith('- ')) return wrapText(text, style.width);
  const [first = '', ...rest] = wrapText(text.slice(2), style.width, '  ');
  return [`-${first.slice(1)}`, ...rest];
}

/** Code is never wrapped, so that it can be copied and searched. */
function codeLine(line: string, style: TerminalStyle): string {
  const text = `${line.charAt(0)} ${line.slice(1)}`.trimEnd();
  if (line.startsWith('+')) return style.green(text);
  return line.startsWith('-') ? style.red(text) : text;
}

const diffSections = (block: DiffBlock, style: TerminalStyle): string[][] =>
  listShownHunks(block).map(({ offset, scope, lines }) => [
    style.yellow(`${block.file}, line ${offset + 1}${scope && `, in ${scope}`}:`),
    ...lines.map((line) => codeLine(line, style)),
  ]);

const proseSections = (markdown: string, style: TerminalStyle): string[][] =>
  markdown
    .trim()
    .split(/\n{2,}/)
    .map((block) => block.split(/\n(?=- )/).flatMap((item) => proseLines(item, style)));

export const answerLines = (page: AnswerPage, style: TerminalStyle): string[] =>
  page
    .flatMap((piece) =>
      typeof piece === 'string' ? proseSections(piece, style) : diffSections(piece, style),
    )
    .filter((lines) => lines.length > 0)
    .flatMap((lines) => (lines.at(-1) === '' ? lines : [...lines, '']));
