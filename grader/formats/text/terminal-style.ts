import stringWidth from 'string-width';

/** How text looks on this terminal: colours and marks only where they can be shown. */
export type TerminalStyle = {
  readonly unicode: boolean;
  readonly width: number;
  /** One line may be rewritten while work goes on. */
  readonly canRewriteLine: boolean;
  /** Commands are printed so that they can be pasted into PowerShell. */
  readonly quotesDashes?: boolean;
  /** The output goes to a program or a file, where a wrapped print would defeat `grep`. */
  readonly isPiped?: boolean;
  bold(text: string): string;
  dim(text: string): string;
  red(text: string): string;
  green(text: string): string;
  yellow(text: string): string;
};

type TerminalEnvironment = {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly tty: boolean;
  readonly columns: number | undefined;
  readonly platform: string;
};

/** PowerShell sets this variable on other systems, too. */
export const mayBePowerShell = ({
  env,
  platform,
}: Pick<TerminalEnvironment, 'env' | 'platform'>): boolean =>
  platform === 'win32' || env['PSModulePath'] !== undefined;

/** PowerShell takes a plain `--` away. Double quotes do no harm in any other shell. */
export const quoteDashes = (line: string): string =>
  line.replaceAll(/(npm run [^`]*?) -- /g, '$1 "--" ');

/** Pure, for tests: what an environment says of its terminal. NO_COLOR: no-color.org. */
export function createStyle({ env, tty, columns, platform }: TerminalEnvironment): TerminalStyle {
  const colour = env['FORCE_COLOR']
    ? env['FORCE_COLOR'] !== '0'
    : tty && !env['NO_COLOR'] && env['TERM'] !== 'dumb';
  const locale = env['LC_ALL'] || env['LC_CTYPE'] || env['LANG'] || '';
  // Where nothing is said, as in many containers, UTF-8 is the rule by now. Another locale that is
  // named is believed.
  const unicode =
    platform === 'win32'
      ? Boolean(env['WT_SESSION'] || env['TERM_PROGRAM'] || env['CI'])
      : !/^(C|POSIX)$|8859|ASCII/i.test(locale);
  const paint = (code: number) => (text: string) =>
    colour ? `\u001B[${code}m${text}\u001B[0m` : text;
  return {
    unicode,
    width: Math.max(60, Math.min(columns ?? (Number(env['COLUMNS']) || 100), 100)),
    canRewriteLine: tty && !env['CI'] && env['TERM'] !== 'dumb',
    quotesDashes: tty && mayBePowerShell({ env, platform }),
    bold: paint(1),
    dim: paint(2),
    red: paint(31),
    green: paint(32),
    yellow: paint(33),
  };
}

export const detectStyle = (): TerminalStyle => ({
  ...createStyle({
    env: process.env,
    tty: Boolean(process.stdout.isTTY),
    columns: process.stdout.columns,
    platform: process.platform,
  }),
  isPiped: !process.stdout.isTTY,
});

/** The name of a folder in a path of Windows, or else a character outside ASCII. */
const FOLDER_OR_MARK = /\\[^\\/:"]+(?=\\)|\P{ASCII}/gu;
/** Arrows, boxes and shapes. */
const DRAWING = /^[\u2190-\u25FF]$/;

/** Replaces the marks of the course, which not every terminal has. Names keep their letters. */
export function toAscii(text: string): string {
  const marks: Readonly<Record<string, string>> = {
    '✓': 'ok',
    '✗': 'x',
    '·': '-',
    '→': '->',
    '←': '<-',
    '«': '<<',
    '▶': '>',
    '…': '...',
    '—': '--',
    '–': '-',
    '−': '-',
    '×': 'x',
    '’': "'",
    '“': '"',
    '”': '"',
    '⋮': ':',
    '●': '*',
    '╳': 'X',
  };
  return text.replace(FOLDER_OR_MARK, (one) => marks[one] ?? (DRAWING.test(one) ? '?' : one));
}

/** A command, as far as a text can tell: a flag and a name with a digit belong to it. */
const COMMAND_OR_WORD = /npm run [a-z-]+(?: (?:-\S*|"…"|\S*\d\S*))*|\S+/g;

/** Breaks prose at words, and never within a command, so that no line is longer than `width`. */
export function wrapText(text: string, width: number, indent = ''): string[] {
  const lines: string[] = [];
  let line = indent;
  for (const word of text.match(COMMAND_OR_WORD) ?? []) {
    if (line.length > indent.length && stringWidth(line) + 1 + stringWidth(word) > width) {
      lines.push(line);
      line = indent;
    }
    line += line.length > indent.length ? ` ${word}` : word;
  }
  return line.length > indent.length ? [...lines, line] : lines;
}

/** A command beside its label; below it, if a terminal would break the line within the command. */
export const commandLines = (
  label: string,
  command: string,
  width: number,
  format = (text: string): string => text,
): string[] =>
  stringWidth(label + command) <= width
    ? [label + format(command)]
    : [label.trimEnd(), label.slice(0, label.search(/\S/)) + format(command)];
