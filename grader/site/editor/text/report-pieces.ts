/** Finds the clickable parts of a report, such as commands, file paths, rules and scenarios. */
import type { PageResult, ReportSpan } from '../grading/page-grade.ts';
import { hasScenario, nameLab, parseCommand, type Piece, type EditorContext } from './commands.ts';

export type ReportPiece = Piece & Pick<ReportSpan, 'looks'>;

export type ReportContext = EditorContext & {
  readonly hasFile: (path: string) => boolean;
  readonly hasRule: (rule: string) => boolean;
  readonly hasRun: (scenario: string) => boolean;
};

const ARGUMENT = /--base [\w:+]*\w|--story [\w-]+|-[\w-]*|[\w./-]*\d(?:[\w./-]*\w)?/.source;
const COMMAND = `npm run [a-z-]+(?: (?:${ARGUMENT}))*`;
const FILE = /(?:labs|notes|docs)\/[^\s:,()"]+\.(?:md|ts|[cm]?js)/.source;
const IN_FILE = /#[\w-]+|(?::\d+){1,2}| and fill in \S+, at line \d+/.source;
const RULE_OR_SCENARIO = /(?<=✗ )[a-z][\w/-]*|\b\d[a-z]-[a-z0-9-]+/.source;
const LEVEL = /break-it\.html#level=[\w-]+ \(npm run notes\)/.source;
const CLICKABLE = new RegExp(`(${LEVEL}|${COMMAND}|${FILE}(?:${IN_FILE})?|${RULE_OR_SCENARIO})`);

function parsePath(text: string, place: ReportContext): Piece {
  const [, path = '', anchor = ''] = /^([^#: ]+)(#.*)?/.exec(text) ?? [];
  const page = Object.hasOwn(place.pages, path) ? place.pages[path] : undefined;
  if (page) {
    const lab = /^labs\/(lab\d)/.exec(path)?.[1];
    const name = lab ? `the ${nameLab(lab)} assignment` : page.title;
    const where = place.lab.headings?.[path + anchor];
    const action = { kind: 'link', href: page.file + anchor } as const;
    return { text: where ? `${name}, “${where}”` : name, action };
  }
  if (!place.hasFile(path)) return { text };
  const line = Number(/(?::|, at line )(\d+)/.exec(text)?.[1]);
  return {
    text: text.replace(`labs/${place.lab.folder}/`, ''),
    action: { kind: 'code', path, ...(line > 0 && { line }) },
  };
}

function parsePiece(text: string, place: ReportContext): Piece {
  if (text.startsWith('npm run ')) return parseCommand(text, place);
  const [href, level] = /^break-it\.html#level=(\S+)/.exec(text) ?? [];
  if (href) return { text: `the level ${level}`, action: { kind: 'link', href } };
  if (/^(labs|notes|docs)\//.test(text)) return parsePath(text, place);
  if (hasScenario(place.lab, text) && place.hasRun(text))
    return { text, action: { kind: 'run', scenario: text } };
  return place.hasRule(text) ? { text, action: { kind: 'rule', rule: text } } : { text };
}

/** Terminal-only text to remove. The editor has buttons for these lines, and can't run vitest. */
const TERMINAL_LINE = /^ {2}(Replay:|See it:|Stuck\?)/;
const TERMINAL_WORDS = /(?<=open tests? fails?|couldn't be run): npm run open \w+/;

export const splitSpan = ({ text, looks }: ReportSpan, place: ReportContext): ReportPiece[] =>
  text
    .replace(TERMINAL_WORDS, '')
    .split(CLICKABLE)
    .map((one, i) => ({ ...(i % 2 === 1 ? parsePiece(one, place) : { text: one }), looks }))
    .filter((piece) => piece.text !== '');

/** Splits each report line into pieces, dropping terminal-only lines and repeated blank lines. */
export function splitReport(lines: PageResult['lines'], place: ReportContext): ReportPiece[][] {
  const shown = lines
    .filter((spans) => !TERMINAL_LINE.test(spans.map(({ text }) => text).join('')))
    .map((spans) => spans.flatMap((span) => splitSpan(span, place)));
  return shown.filter((pieces, i) => pieces.length > 0 || (shown[i - 1]?.length ?? 0) > 0);
}
