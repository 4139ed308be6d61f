/** Formats a worked answer for the terminal. Does no I/O. */
import {
  listShownHunks,
  type AnswerPage,
  type DiffBlock,
} from '../../programs/answers/answer-page.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** Inline code is matched too, so that the asterisks and underscores in it are kept. */
const CODE_OR_EMPHASIS = /`[^`]*`|(\*\*?|\b_)(?=\S)((?:`[^`]*`|[^`])+?)\1(?!\w)/g;

const CODE_OR_LINK = /`[^`]*`|\[([^[\]]+)\]\(([^)\s]+)\)/g;

/** Converts a link's target to a path or URL that the reader can open. */
type ResolveLink = (href: string) => string;

const removeEmphasis = (text: string): string =>
  text.replaceAll(CODE_OR_EMPHASIS, (code, _mark, inner?: string) => inner ?? code);

/** Formats a heading, a paragraph or a list item. */
function wrapProse(text: string, style: TerminalStyle): string[] {
  if (/^#+ /.test(text)) return wrapText(text.replace(/^#+/, ''), style.width).map(style.bold);
  if (!text.startsWith('- ')) return wrapText(text, style.width);
  const [first = '', ...rest] = wrapText(text.slice(2), style.width, '  ');
  return [`-${first.slice(1)}`, ...rest];
}

/** A link's target goes on a line of its own, where it is easy to click or copy. */
function proseLines(markdown: string, style: TerminalStyle, resolve: ResolveLink): string[] {
  const hrefs = [...markdown.matchAll(CODE_OR_LINK)].flatMap(([, , href]) => href ?? []);
  const text = markdown.replaceAll(CODE_OR_LINK, (code, label?: string) => label ?? code);
  return [
    ...wrapProse(removeEmphasis(text), style),
    ...hrefs.map((href) => `  Read: ${resolve(href)}`),
  ];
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

const proseSections = (markdown: string, style: TerminalStyle, resolve: ResolveLink): string[][] =>
  markdown
    .trim()
    .split(/\n{2,}/)
    .map((block) => block.split(/\n(?=- )/).flatMap((item) => proseLines(item, style, resolve)));

export const answerLines = (
  page: AnswerPage,
  style: TerminalStyle,
  resolve: ResolveLink,
): string[] =>
  page
    .flatMap((piece) =>
      typeof piece === 'string' ? proseSections(piece, style, resolve) : diffSections(piece, style),
    )
    .filter((lines) => lines.length > 0)
    .flatMap((lines) => (lines.at(-1) === '' ? lines : [...lines, '']));
